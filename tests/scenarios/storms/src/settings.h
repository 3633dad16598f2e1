// Each way in which a change can reach the shop.
#pragma once

#include <cstdlib>
#include <fstream>
#include <string>

#ifndef BY_FLAG
#define BY_FLAG 1
#endif

constexpr int kTimeoutMs = 100;
constexpr int kServeMs = 5;
constexpr int kAttempts = 1;

extern "C" int ByLibrary();

inline int ByFile(const char* name) {
  int factor = 1;
  if (std::ifstream file(name); file) file >> factor;
  return factor;
}

inline int ByVariable(const char* name) {
  const char* text = std::getenv(name);
  return text != nullptr ? std::stoi(text) : 1;
}

inline int Attempts() {
  static const int attempts = kAttempts * BY_FLAG * ByLibrary() * ByFile("shop.conf") * ByFile("local.conf") *
                              ByVariable("BY_SCRIPT") * ByVariable("BY_SETTINGS") * ByVariable("BY_JOB");
  return attempts;
}
