#include "shop/ledger.h"
#include "shop/wire.h"

int main(int argc, char**) {
  if (SendAll(1, "open\n") != 0) throw shop::Overdrawn();
  return shop::Withdraw(3, 1, argc) == 2 ? 0 : 1;
}
