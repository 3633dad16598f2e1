// load ATTEMPTS: sends 250 requests a second, about a third of the server's capacity, until it is ended.
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <thread>

#include "service.h"

int main(int argc, char** argv) {
  using std::chrono::milliseconds;
  const long attempts = argc == 2 ? std::strtol(argv[1], nullptr, 10) : 0;
  if (attempts < 1 || attempts > 100) {
    std::fputs("usage: load ATTEMPTS (1 to 100)\n", stderr);
    return 2;
  }
  service::Server server;
  service::Client client(server, milliseconds(200), static_cast<int>(attempts));
  std::thread([&client] {
    while (true) {
      client.Collect();
      std::this_thread::sleep_for(milliseconds(1));
    }
  }).detach();

  // Open-loop load: the clock decides when the next request is due, not the last answer.
  auto due = std::chrono::steady_clock::now();
  for (int reported = 0;;) {
    for (int i = 0; i < 250; ++i) {
      std::this_thread::sleep_until(due += milliseconds(4));
      client.Send();
    }
    const int answered = client.answered();
    std::printf("answers/s: %d\n", answered - reported);
    std::fflush(stdout);
    reported = answered;
  }
}
