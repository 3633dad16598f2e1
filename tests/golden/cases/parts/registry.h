// Declarations alone: the unit that asks cannot see what these functions look at.
#pragma once

struct Registry {
  [[nodiscard]] bool IsDead(long now) const;
  [[nodiscard]] bool HasRoom() const;
  [[nodiscard]] bool IsLeader() const;
  [[nodiscard]] bool IsReadable(int ms) const;
  void Add();

  long heard = 0;
  long dead_after = 1000000;
  int count = 0;
  int count_max = 4;
  int fd = -1;
  bool leader = true;
};

long NowMs();
