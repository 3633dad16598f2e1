// Ctrl-C belongs to the program, also while Z3 works.
#include <gtest/gtest.h>

#include <atomic>
#include <csignal>
#include <string>
#include <thread>

#include "solver/z3/session.h"

namespace csnake::solver {
namespace {

TEST(InterruptTest, Z3LeavesTheHandlerOfSigintAlone) {
  Literals literals;
  Conjunction chain;
  for (int i = 0; i < 40; ++i) {
    const std::string text = "(< i\"n" + std::to_string(i) + "\" i\"n" + std::to_string(i + 1) + "\")";
    literals.Add(model::ParseFormula(text).value(), true, chain);
  }
  struct sigaction before = {};
  sigaction(SIGINT, nullptr, &before);
  std::atomic<bool> done = false;
  std::jthread solving([&] {
    Session session(literals, 1'000'000);
    for (int i = 0; i < 100; ++i) EXPECT_EQ(session.Check(chain), Answer::kSatisfiable);
    done = true;
  });
  bool replaced = false;
  while (!done && !replaced) {
    struct sigaction now = {};
    sigaction(SIGINT, nullptr, &now);
    replaced = now.sa_handler != before.sa_handler;
  }
  EXPECT_FALSE(replaced);
}

}  // namespace
}  // namespace csnake::solver
