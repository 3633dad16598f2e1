#pragma once

namespace shop {

struct Overdrawn {};

inline int Checked(int balance) {
  if (balance < 0) throw Overdrawn();
  return balance;
}

int Withdraw(int balance, int amount, int times);

}  // namespace shop
