#include "runner/intercept/relay/datagrams.h"

#include <linux/capability.h>
#include <linux/filter.h>
#include <linux/sock_diag.h>
#include <netinet/ip.h>
#include <netinet/ip6.h>
#include <netinet/udp.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "runner/intercept/relay/messages.h"

namespace csnake::relay {
namespace {

constexpr uint32_t kFirstTtl = 129;  // Programs that choose one take 64, 128 or 255.
static_assert(kFirstTtl + kNodesMax <= MAXTTL);
// Beyond these two, datagrams are lost, as in the full queue of a router.
constexpr size_t kBytesMax = 16 << 20;
constexpr int64_t kQueueNs = kSecond;

constexpr std::pair<int, int> kTtlOptions[] = {{IPPROTO_IP, IP_TTL}, {IPPROTO_IPV6, IPV6_UNICAST_HOPS}};

uint32_t TtlOf(const Node& node) { return kFirstTtl + static_cast<uint32_t>(node.number); }

sock_filter LoadOfHeader(int offset) {
  return BPF_STMT(BPF_LD | BPF_B | BPF_ABS, static_cast<uint32_t>(SKF_NET_OFF + offset));
}

uint32_t DropsOf(int file) {
  uint32_t memory[SK_MEMINFO_VARS] = {};
  socklen_t bytes = sizeof memory;
  getsockopt(file, SOL_SOCKET, SO_MEMINFO, memory, &bytes);
  return memory[SK_MEMINFO_DROPS];
}

}  // namespace

void Datagrams::Mark(Copy& copy) const {
  for (const auto& [level, name] : kTtlOptions)
    SetOption(*copy.file, level, name, static_cast<int>(TtlOf(*copy.caller->node)));
  Guard(copy);
}

// Without CAP_SYS_PTRACE, root loses the sockets of a server that changes its user after it has bound them.
void Datagrams::Release(const Call& call, Copy& copy) const {
  static const bool kKeepsRights = geteuid() != 0 || prctl(PR_CAPBSET_READ, CAP_SYS_PTRACE) == 1;
  copy.can_be_taken_again = copy.Own().port() != 0 && kKeepsRights && call.CopyOf(call[0]);
  copy.ReleaseIfIdle();
}

// Afterwards each UDP socket that is still open has a copy.
void Datagrams::TakeAgain() {
  std::map<const Caller*, std::set<ino_t>> released;
  for (const auto& [inode, copy] : copies_)
    if (copy.is_udp && !copy.file) released[copy.caller].insert(inode);
  for (const auto& [caller, inodes] : released)
    for (auto& [inode, file] : caller->CopySockets(inodes)) {
      if (!file) caller->node->Miss("the kernel hides one of its UDP sockets, as after PR_SET_DUMPABLE");
      copies_.at(inode).file = std::move(file);
    }
  std::erase_if(copies_, [](const auto& one) { return one.second.is_udp && !one.second.file; });
}

// A port names its node only if no other node has it, and if the socket had it when the cut began.
void Datagrams::NoteOwnTtl(Copy& copy) const {
  const Node& own = *copy.caller->node;
  const uint16_t port = copy.Own().port();
  const bool has_own_ttl = port != 0 && std::ranges::any_of(kTtlOptions, [&](const auto& option) {
                             const int ttl = OptionOf(*copy.file, option.first, option.second);
                             return ttl >= 0 && ttl != static_cast<int>(TtlOf(own));
                           });
  const bool was_known = std::exchange(copy.is_cut_by_port, has_own_ttl);
  if (!has_own_ttl || std::ranges::count(own.before.cut_to, true) == 0) return;
  const bool is_shared = std::ranges::any_of(copies_, [&](auto& other) {
    return other.second.is_udp && other.second.caller->node != &own && other.second.Own().port() == port;
  });
  if (!was_known || is_shared)
    own.Miss("it sets the TTL of its datagrams, and sends them from no fixed port of its own");
}

void Datagrams::Guard(Copy& copy) const {
  constexpr uint32_t kVersionSix = 0x60;
  const Node& own = *copy.caller->node;
  const uint32_t drops = DropsOf(*copy.file);
  const auto before = std::exchange(copy.drops_at_cut, std::nullopt);
  // The kernel does not tell whose datagrams it has dropped, so they count for each sender that was cut off.
  for (const Node& node : nodes_)
    if (before && (&node == &own || node.before.cut_to[own.number])) node.counts().held += drops - *before;
  std::vector<sock_filter> code = {LoadOfHeader(0), BPF_JUMP(BPF_JMP | BPF_JGE, kVersionSix, 2, 0),
                                   LoadOfHeader(offsetof(iphdr, ttl)), BPF_STMT(BPF_JMP | BPF_JA, 1),
                                   LoadOfHeader(offsetof(ip6_hdr, ip6_hlim))};
  for (const Node& from : nodes_) {
    if (!from.settings.cut_to[own.number] || &from == &own) continue;
    code.insert(code.end(), {BPF_JUMP(BPF_JMP | BPF_JEQ, TtlOf(from), 0, 1), BPF_STMT(BPF_RET, 0)});
    copy.drops_at_cut = drops;
  }
  if (!before && !copy.drops_at_cut) return;
  code.push_back(BPF_STMT(BPF_LD | BPF_H | BPF_ABS, offsetof(udphdr, source)));
  for (auto& [inode, sender] : copies_)
    if (sender.is_cut_by_port && sender.caller->node->settings.cut_to[own.number])
      code.insert(code.end(), {BPF_JUMP(BPF_JMP | BPF_JEQ, ntohs(sender.Own().port()), 0, 1), BPF_STMT(BPF_RET, 0)});
  code.push_back(BPF_STMT(BPF_RET, UINT32_MAX));
  const sock_fprog filter{static_cast<uint16_t>(code.size()), code.data()};
  Must(setsockopt(*copy.file, SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter), "filter datagrams");
}

Node* Datagrams::OwnerOf(const Address& to) {
  Node* owner = nullptr;
  int best = 0;
  for (auto& [inode, copy] : copies_)
    if (const int fit = copy.is_udp ? copy.Own().FitFor(to) : 0; fit > best) {
      best = fit;
      owner = copy.caller->node;
    } else if (fit == best && owner != copy.caller->node) {
      owner = nullptr;  // The kernel chooses among nodes that share a port, and their filters make a cut.
    }
  return owner != nullptr && to.IsOfThisMachine() ? owner : nullptr;
}

// A link of a node to itself has no fault. So it stands for a datagram that has no single receiver among the others.
Link Datagrams::LinkTo(const Call& call, ino_t inode, const Address& to) {
  Node* const own = &call.node();
  if (Node* const owner = to.IsMulticast() ? nullptr : OwnerOf(to)) return {own, owner};
  for (auto& [other, copy] : copies_)
    if (copy.is_udp && copy.caller->node != own && to.port() != 0 && copy.Own().FitFor(to) > 0)
      bypasses_.Note(inode, {own, copy.caller->node}, to.IsMulticast() ? kMulticast : kUnslowedDatagrams);
  return {own, own};
}

void Datagrams::NotePeer(const Call& call, ino_t inode, const Address& to) {
  copies_.at(inode).peer = to;
  if (const Link link = LinkTo(call, inode, to); link.to != link.from) bypasses_.Note(inode, link, kUnslowedDatagrams);
}

void Datagrams::Put(Late late) {
  const Link link = late.link;
  const int64_t now_ns = loop_.now_ns();
  int64_t due_ns = late.passed_ns = now_ns;
  if (link.to != link.from) {
    if (link.IsCut()) return link.Count(&Counts::held);
    if (bytes_ > kBytesMax || link.FreeNs() > now_ns + kQueueNs) return;
    late.passed_ns = link.Carry(std::ssize(late.data), now_ns);
    due_ns = late.passed_ns + link.DelayNs();
  }
  bytes_ += sizeof late + late.data.size();
  ++copies_.at(late.inode).late_datagrams;
  late_.emplace(due_ns, std::move(late));
}

// Where any datagram of a call meets a fault, the relay sends them all.
int64_t Datagrams::Send(const Call& call, ino_t inode) {
  Copy& copy = copies_.at(inode);
  // The kernel would give it a port now, and the caller may ask for that.
  if (const Address own = copy.Own(); own.port() == 0) {
    if (bind(*copy.file, &own.any, own.size()) != 0) return kGoOn;
    Release(call, copy);
  }
  const std::vector<Outgoing> messages = OutgoingOf(call);
  std::vector<Late> all;
  for (const Outgoing& one : messages) {
    const Address to = AddressAt(call, one.name, one.name_bytes).value_or(copy.peer).AsDestination();
    all.push_back({inode, LinkTo(call, inode, to), to, 0, {}, {}});
  }
  if (std::ranges::none_of(all, [](const Late& one) { return one.link.HasFault(); })) {
    for (size_t i = 0; i < all.size(); ++i)
      if (all[i].link.to != all[i].link.from) all[i].link.Carry(messages[i].size(), loop_.now_ns());
    return kGoOn;
  }
  for (size_t i = 0; i < all.size(); ++i) {
    auto data = Gather(call, messages[i].parts), control = Gather(call, {messages[i].control});
    if (!data || !control) return kGoOn;
    all[i].data = *std::move(data);
    all[i].control = *std::move(control);
  }
  const bool is_lost = std::ranges::all_of(all, [](const Late& one) { return one.link.IsCut(); });
  if (!copy.file && !is_lost) copy.file = call.CopyOf(call[0]);
  // An interrupted call comes again, and must not be sent twice.
  const bool is_taken = (copy.file || is_lost) && AnswerSent(call, messages);
  if (is_taken)
    for (Late& one : all) Put(std::move(one));
  copy.ReleaseIfIdle();
  return is_taken ? kNoAnswer : kGoOn;
}

// A late datagram leaves from the sender's own socket, so its source is true.
int64_t Datagrams::Advance() {
  for (; !late_.empty() && late_.begin()->first <= loop_.now_ns(); late_.erase(late_.begin())) {
    Late& one = late_.begin()->second;
    bytes_ -= sizeof one + one.data.size();
    const auto copy = copies_.find(one.inode);
    if (copy == copies_.end()) continue;
    --copy->second.late_datagrams;
    iovec data{one.data.data(), one.data.size()};
    const msghdr message{&one.to, one.to.size(), &data, 1, one.control.data(), one.control.size(), 0};
    sendmsg(*copy->second.file, &message, MSG_DONTWAIT);
    copy->second.ReleaseIfIdle();
  }
  return late_.empty() ? kNever : late_.begin()->first;
}

void Datagrams::Obey() {
  TakeAgain();
  for (auto& [inode, copy] : copies_)
    if (copy.is_udp) NoteOwnTtl(copy);
  for (auto& [inode, copy] : copies_)
    if (copy.is_udp) Guard(copy);
  for (auto& [inode, copy] : copies_) copy.ReleaseIfIdle();
  for (auto& [due_ns, one] : std::exchange(late_, {})) {
    if (one.link.HasNewBandwidth()) one.passed_ns = Smaller(one.passed_ns, loop_.now_ns());
    const int64_t new_ns = one.passed_ns + one.link.DelayNs();
    late_.emplace(new_ns, std::move(one));
  }
}

}  // namespace csnake::relay
