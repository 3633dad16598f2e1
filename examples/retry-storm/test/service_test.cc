// Neither test can show the retry storm: the first has no retries, and the second never times out.
#include "service.h"

#include <gtest/gtest.h>

#include <chrono>
#include <thread>

namespace service {
namespace {

TEST(Service, AnswersABurstInTime) {
  Server server;
  Client client(server, std::chrono::milliseconds(200), 1);
  for (int i = 0; i < 20; ++i) client.Send();
  client.Collect();
  EXPECT_EQ(client.answered(), 20);
}

TEST(Service, AnswersAfterBeingIdle) {
  Server server;
  Client client(server, std::chrono::minutes(1), 6);
  // Without an idle phase, CSnake could not tell the server's loop from a timer that runs throughout the test.
  std::this_thread::sleep_for(std::chrono::milliseconds(100));
  for (int i = 0; i < 3; ++i) client.Send();
  client.Collect();
  EXPECT_EQ(client.answered(), 3);
}

}  // namespace
}  // namespace service
