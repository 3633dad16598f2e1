// Random programs of socket calls behave the same with and without the relay, and nothing of them crosses a partition.
// They run in simulated time, where a pause between two calls lets everything arrive.
#include <gtest/gtest.h>

#include <array>
#include <random>

#include "runner/system/links.h"
#include "tests/support/relayed.h"

namespace csnake::runner {
namespace {

using support::Actor;
using support::Relayed;

constexpr uint32_t kPrograms = 12;
constexpr int kCallsEach = 150;

// Each member has the TCP sockets `s`, the listener `l`, the UDP socket `u` and the epoll set `e`.
constexpr char kSetUp[] =
    "new = lambda: socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK); s = [new(), new()]; e = select.epoll(); "
    "l = create_server(('127.0.0.1', 0), backlog=999); l.setblocking(False); "
    "datagrams = lambda: socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK); u = datagrams(); u.bind(('127.0.0.1', 0)); "
    "own = u.getsockname(); rebound = lambda: [u.close(), v := datagrams(), v.bind(own)][1]; "
    "unused = socket(); unused.bind(('127.0.0.1', 0)); l.getsockname(), u.getsockname(), unused.getsockname()";

// A call that has received anything from the other member answers with "got". Replacing a socket closes it.
constexpr std::array kCalls = {"s[i] = new(); e.register(s[i], select.EPOLLIN); s[i].connect(tcp)",
                               "s[i] = new(); e.register(s[i], select.EPOLLIN); s[i].connect(refusing)",
                               "s[i] = create_connection(tcp, 1); s[i].setblocking(False); s[i].getpeername() == tcp",
                               "s[i] = l.accept()[0]; s[i].setblocking(False); 'got'",
                               "s[i] = l.accept()[0]; s[i].setblocking(False); e.register(s[i], select.EPOLLIN); 'got'",
                               "s[i] = s[i].dup(); 0",
                               "s[i].send(b'data')",
                               "s[i].sendmsg([b'two', b'parts'])",
                               "data = s[i].recv(6); data and ('got', data)",
                               "data = s[i].recv(99); data and ('got', data)",
                               "s[i].shutdown(SHUT_WR)",
                               "len(e.poll(0))",
                               "u.sendto(b'to', udp)",
                               "u = rebound(); e.register(u, select.EPOLLOUT); 0",
                               "v = datagrams(); e.register(v, select.EPOLLOUT); v.sendto(b'once', udp); v.close()",
                               "u.sendmsg([b'message'], [], 0, udp)",
                               "u.connect(udp); u.send(b'connected')",
                               "data, sender = u.recvfrom(99); 'got', data, sender == udp"};

enum class Network : uint8_t { kPlain, kRelayed, kPartitioned };

// A line for each call, with its answer.
std::string Transcript(uint32_t seed, Network network) {
  Relayed system(true, {.links = network != Network::kPlain});
  const std::array<Actor*, 2> members = {&system.Server("a"), &system.Server("b")};
  const std::array addresses = {(*members[0])(kSetUp), (*members[1])(kSetUp)};
  for (size_t own = 0; own < 2; ++own) (*members[own])("tcp, udp, refusing = " + addresses[1 - own] + "; 0");
  Links* const links = system.commands().links();
  if (network == Network::kPartitioned) {
    links->Cut("a", "b", true);
    links->Cut("b", "a", true);
  }
  std::mt19937 random(seed);
  std::string transcript;
  for (int step = 0; step < kCallsEach; ++step) {
    const size_t member = random() % 2, socket = random() % 2;
    const std::string call = "i = " + std::to_string(socket) + "; " + kCalls[random() % kCalls.size()];
    transcript += std::to_string(member) + ": " + call + " => " + (*members[member])("sleep(.05); " + call) + "\n";
  }
  if (links != nullptr) EXPECT_EQ(links->Failure(), "");
  return transcript;
}

bool HasReceived(const std::string& transcript) {
  return transcript.contains("=> got") || transcript.contains("=> ('got");
}

TEST(RandomPrograms, BehaveTheSameWithTheRelay) {
  for (uint32_t seed = 0; seed < kPrograms; ++seed) {
    const std::string plain = Transcript(seed, Network::kPlain);
    EXPECT_TRUE(HasReceived(plain)) << "seed " << seed;
    ASSERT_EQ(Transcript(seed, Network::kRelayed), plain) << "seed " << seed;
  }
}

TEST(RandomPrograms, GetNothingAcrossAPartition) {
  for (uint32_t seed = 0; seed < kPrograms; ++seed)
    ASSERT_PRED1(std::not_fn(HasReceived), Transcript(seed, Network::kPartitioned)) << "seed " << seed;
}

}  // namespace
}  // namespace csnake::runner
