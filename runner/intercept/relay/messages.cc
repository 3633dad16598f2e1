#include "runner/intercept/relay/messages.h"

#include <netinet/ip.h>
#include <sys/syscall.h>

#include <bit>
#include <climits>
#include <cstddef>

namespace csnake::relay {

int64_t Outgoing::size() const {
  int64_t bytes = 0;
  for (const iovec& part : parts) bytes += part.iov_len > INT_MAX ? INT_MAX : static_cast<int64_t>(part.iov_len);
  return bytes;
}

bool Sends(const Call& call) {
  return call.number() == SYS_sendto || call.number() == SYS_sendmsg || call.number() == SYS_sendmmsg;
}

uint64_t FlagsOf(const Call& call) { return call[call.number() == SYS_sendmsg ? 2 : 3]; }

std::vector<Outgoing> OutgoingOf(const Call& call) {
  if (call.number() == SYS_sendto) return {{call[4], call[5], {{std::bit_cast<void*>(call[1]), call[2]}}}};
  const int64_t count = call.number() == SYS_sendmsg ? 1 : Smaller(static_cast<uint32_t>(call[2]), IOV_MAX);
  std::vector<Outgoing> messages;
  for (uint64_t at = call[1]; std::ssize(messages) < count; at += sizeof(mmsghdr)) {
    msghdr head{};
    if (!call.Read(at, &head, sizeof head)) return {};
    messages.push_back({std::bit_cast<uint64_t>(head.msg_name),
                        head.msg_namelen,
                        call.PartsAt(std::bit_cast<uint64_t>(head.msg_iov), head.msg_iovlen),
                        {head.msg_control, head.msg_controllen}});
  }
  return messages;
}

std::optional<Address> AddressAt(const Call& call, uint64_t at, uint64_t length) {
  Address address;
  const auto bytes = static_cast<size_t>(Smaller(static_cast<socklen_t>(length), sizeof address));
  if (at == 0 || !call.Read(at, &address, bytes)) return std::nullopt;
  const bool is_whole = (address.family() == AF_INET && bytes >= sizeof address.four) ||
                        (address.family() == AF_INET6 && bytes >= offsetof(sockaddr_in6, sin6_scope_id));
  return is_whole ? std::optional(address) : std::nullopt;
}

std::optional<std::vector<char>> Gather(const Call& call, const std::vector<iovec>& parts) {
  std::vector<char> data;
  for (const auto& [at, bytes] : parts) {
    if (bytes == 0) continue;
    if (bytes > IP_MAXPACKET - data.size()) return std::nullopt;
    data.resize(data.size() + bytes);
    if (!call.Read(std::bit_cast<uint64_t>(at), &data[data.size() - bytes], bytes)) return std::nullopt;
  }
  return data;
}

bool AnswerSent(const Call& call, const std::vector<Outgoing>& messages) {
  if (call.number() != SYS_sendmmsg) return call.Answer(messages.front().size());
  for (uint64_t at = call[1] + offsetof(mmsghdr, msg_len); const Outgoing& one : messages) {
    auto bytes = static_cast<unsigned>(one.size());
    call.Write(at, &bytes, sizeof bytes);
    at += sizeof(mmsghdr);
  }
  return call.Answer(std::ssize(messages));
}

}  // namespace csnake::relay
