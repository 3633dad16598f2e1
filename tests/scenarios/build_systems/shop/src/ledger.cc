#include "shop/ledger.h"

namespace shop {

int Withdraw(int balance, int amount, int times) {
  for (int i = 0; i < times; ++i) balance = Checked(balance - amount);
  return balance;
}

}  // namespace shop
