// runner/intercept/relay/messages.h — what a node's sendto(), sendmsg() or sendmmsg() wants to send.
#pragma once

#include <sys/socket.h>

#include <optional>
#include <vector>

#include "runner/intercept/relay/address.h"
#include "runner/intercept/relay/call.h"

namespace csnake::relay {

// All its pointers are the caller's.
struct Outgoing {
  int64_t size() const;

  uint64_t name = 0, name_bytes = 0;
  std::vector<iovec> parts = {};
  iovec control = {};
};

bool Sends(const Call& call);
uint64_t FlagsOf(const Call& call);
std::vector<Outgoing> OutgoingOf(const Call& call);  // Empty where the kernel will refuse the call.

// The kernel answers for anything but an address of the internet.
std::optional<Address> AddressAt(const Call& call, uint64_t at, uint64_t length);
std::optional<std::vector<char>> Gather(const Call& call, const std::vector<iovec>& parts);

// Answers that all of them were sent. False: a signal has interrupted the call.
bool AnswerSent(const Call& call, const std::vector<Outgoing>& messages);

}  // namespace csnake::relay
