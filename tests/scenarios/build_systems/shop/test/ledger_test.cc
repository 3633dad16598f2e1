#include "shop/ledger.h"

#include <gtest/gtest.h>

TEST(Ledger, Withdraws) { EXPECT_EQ(shop::Withdraw(9, 2, 3), 3); }
