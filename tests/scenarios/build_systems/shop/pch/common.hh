#include <cstddef>

#include "shop/ledger.h"
