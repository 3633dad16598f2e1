#include "runner/intercept/relay/names.h"

#include <arpa/nameser.h>
#include <fcntl.h>
#include <resolv.h>
#include <seccomp.h>
#include <strings.h>

#include <array>
#include <cstring>
#include <fstream>
#include <string>

namespace csnake::relay {
namespace {

// An address is 127.77.MOVES.NUMBER, with the node's number counted from 1.
constexpr uint32_t kNetwork = 0x7f4d0000, kNetworkMask = 0xffff0000, kByte = 0xff;
constexpr uint32_t kLifeSeconds = 5;  // Of an answer, as in Kubernetes.
constexpr char kResolverFile[] = "resolv.conf";

void Append(std::vector<unsigned char>& packet, uint32_t number, int bytes) {
  while (bytes-- > 0) packet.push_back(static_cast<unsigned char>(number >> (8 * bytes)));
}

}  // namespace

Names::Names(Loop& loop, const Page& page, std::vector<Node>& nodes) : nodes_(nodes) {
  if (!page.has_names) return;
  socket_ = Descriptor(Must(socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK, 0), "make a socket"));
  const Address own = Address::OfFourHost(AF_INET, INADDR_LOOPBACK, 0);
  Must(bind(*socket_, &own.any, own.size()), "get a port");
  // c-ares drops a reply from another port than it has asked, so it gets the real one. The C library and Go skip that line.
  std::ofstream file(kResolverFile);
  file << "nameserver 127.0.0.1:" << ntohs(Address::Of(*socket_).port()) << "\nnameserver 127.0.0.1\n" << std::flush;
  Must(file ? 0 : -1, "write its resolv.conf");
  loop.Watch(*socket_, Loop::kLookup, 0);
}

uint32_t Names::HostOf(const Node& server) {
  return kNetwork | ((server.settings.moves & kByte) << 8) | static_cast<uint32_t>(server.number + 1);
}

Node* Names::ServerAt(const Address& to) const {
  const uint32_t host = to.FourHost().value_or(0), number = (host & kByte) - 1;
  const bool is_ours = socket_ && (host & kNetworkMask) == kNetwork && number < nodes_.size();
  return is_ours && !nodes_[number].folder.empty() ? &nodes_[number] : nullptr;
}

std::optional<int64_t> Names::AnswerOpen(const Call& call) const {
  const int path = call.number() == SCMP_SYS(openat) ? 1 : 0;
  if (!socket_ || (path == 0 && call.number() != SCMP_SYS(open)) || (call[path + 1] & O_ACCMODE) != O_RDONLY ||
      call.TextAt(call[path]) != _PATH_RESCONF)
    return std::nullopt;
  const Descriptor file(Must(open(kResolverFile, O_RDONLY), "open its resolv.conf"));
  return call.AnswerWith(*file, (call[path + 1] & O_CLOEXEC) != 0);
}

std::optional<Address> Names::NameServerFor(const Address& to) const {
  if (!socket_ || to.port() != htons(NS_DEFAULTPORT)) return std::nullopt;
  return Address::OfFourHost(to.family(), INADDR_LOOPBACK, Address::Of(*socket_).port());
}

bool Names::IsOtherResolver(std::string_view socket_name) const {
  return socket_ && (socket_name.ends_with("/nscd/socket") || socket_name.ends_with("/io.systemd.Resolve"));
}

// The reply repeats the head and the question. Empty: the packet is no query.
std::vector<unsigned char> Names::ReplyTo(std::span<const unsigned char> query) {
  HEADER head{};
  std::array<char, NS_MAXDNAME> name{};
  if (query.size() <= sizeof head) return {};
  std::memcpy(&head, query.data(), sizeof head);
  const int name_bytes =
      dn_expand(query.data(), std::to_address(query.end()), &query[sizeof head], name.data(), name.size());
  const size_t type_at = sizeof head + static_cast<size_t>(name_bytes);
  if (head.qr != 0 || head.qdcount != htons(1) || name_bytes < 0 || type_at + NS_QFIXEDSZ > query.size()) return {};
  const auto server = std::ranges::find_if(nodes_, [&](const Node& node) {
    return !node.folder.empty() &&
           strcasecmp((std::string(node.page->names[node.number]) + kDomain).c_str(), name.data()) == 0;
  });
  const bool fails = server != nodes_.end() && server->settings.is_name_failing;
  const bool is_known = server != nodes_.end() && !server->settings.is_name_hidden;
  const bool has_answer = is_known && !fails && query[type_at] == 0 && query[type_at + 1] == ns_t_a;
  if (fails) ++server->counts().failed_lookups;
  head.qr = head.aa = head.ra = 1;
  head.rcode = is_known ? unsigned{ns_r_noerror} : unsigned{ns_r_nxdomain};
  if (fails) head.rcode = unsigned{ns_r_servfail};
  head.ancount = htons(has_answer ? 1 : 0);
  head.nscount = head.arcount = 0;
  std::vector<unsigned char> reply(std::from_range, query.first(type_at + NS_QFIXEDSZ));
  std::memcpy(reply.data(), &head, sizeof head);
  if (!has_answer) return reply;
  Append(reply, (NS_CMPRSFLGS << 8) | sizeof head, NS_INT16SZ);  // It points at the name in the question.
  Append(reply, ns_t_a, NS_INT16SZ);
  Append(reply, ns_c_in, NS_INT16SZ);
  Append(reply, kLifeSeconds, NS_INT32SZ);
  Append(reply, NS_INADDRSZ, NS_INT16SZ);
  Append(reply, HostOf(*server), NS_INADDRSZ);
  return reply;
}

void Names::AnswerLookups() {
  std::array<unsigned char, NS_PACKETSZ> query{};
  for (;;) {
    Address peer;
    socklen_t bytes = sizeof peer;
    const ssize_t size = recvfrom(*socket_, query.data(), query.size(), 0, &peer.any, &bytes);
    if (size < 0) return;
    if (const auto reply = ReplyTo(std::span(query).first(static_cast<size_t>(size))); !reply.empty())
      sendto(*socket_, reply.data(), reply.size(), 0, &peer.any, bytes);
  }
}

}  // namespace csnake::relay
