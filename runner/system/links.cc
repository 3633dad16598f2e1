#include "runner/system/links.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <system_error>
#include <utility>

#include "model/trials/node.h"
#include "runner/intercept/keeper/simulated_clock.h"
#include "runner/intercept/relay/page.h"
#include "runner/process/run_directories.h"
#include "runner/process/shared_page.h"

namespace csnake::runner {
namespace {

using model::Activity;
using model::Code;
using model::Fail;
using model::Result;

static_assert(relay::kCostBytes == model::kActivityBytes && relay::kRead == std::to_underlying(Activity::kRead) &&
              relay::kWrite == std::to_underlying(Activity::kWrite) &&
              relay::kSync == std::to_underlying(Activity::kSync));

constexpr int64_t kPatienceNs = 30'000'000'000;  // Real time, for an answer that takes less than a millisecond.
constexpr size_t kOutputTail = 1 << 10;

std::string RelayPath() { return SupervisorPath().substr(0, SupervisorPath().rfind('/')) + "/csnake-relay"; }

// A clause about a run of csnake-relay that has failed.
std::string WhyEnded(const Result<Exit>& exit, const std::string& output) {
  if (!exit) return exit.error().message.substr(0, exit.error().message.rfind(';'));  // Its advice is for targets.
  const std::string printed = TailOf(output, kOutputTail);
  return printed.empty() ? ToText(*exit) : printed;
}

// Runs a relay with one node, and returns what went wrong.
std::string TryRelay(const std::string& directory) {
  const std::string node = "a test program";
  const auto started = Links::Start({node}, {.links = true}, directory, 0, nullptr);
  if (!started) return started.error().message;
  Command command{{RelayPath(), relay::kTryArgument}, TargetEnvironment(), "/", directory + "/output", kPatienceNs};
  (*started)->GiveTo(node, command);
  const auto exit = Execute(command, std::atomic<int>());
  if (std::string failure = (*started)->Failure(); !failure.empty()) return failure;
  if (exit && exit->ending == model::Ending::kPassed) return "";
  const std::string why = WhyEnded(exit, command.output);
  return exit ? why : "the kernel refuses its seccomp filter" + why.substr(std::min(why.rfind(':'), why.size()));
}

}  // namespace

std::string HostNameOf(const std::string& server) { return server + relay::kDomain; }

Links::Links(std::vector<std::string> nodes, Command command, std::shared_ptr<relay::Page> page, Descriptor bell,
             Process process)
    : nodes_(std::move(nodes)),
      command_(std::move(command)),
      page_(std::move(page)),
      bell_(std::move(bell)),
      process_(std::move(process)) {
  Tell();
}

void Links::GiveTo(const std::string& node, Command& command) const {
  if (NumberOf(node) < nodes_.size() && (HasLinks() || HasDiskOf(node)))
    SetVariable(command.environment,
                std::string(relay::kNodeVariable) + "=" + std::to_string(NumberOf(node)) + ":" + command_.directory);
}

void Links::Cut(const std::string& from, const std::string& to, bool is_cut) {
  if (Knows(from) && Knows(to)) Set(Of(from).cut_to[NumberOf(to)], is_cut);
}
void Links::Reset(const std::string& one, const std::string& other, bool is_on) {
  if (!Knows(one) || !Knows(other)) return;
  Of(one).resets[NumberOf(other)] = is_on;
  Set(Of(other).resets[NumberOf(one)], is_on);
}
void Links::SetBandwidth(const std::string& node, int64_t each_ns) {
  if (Knows(node)) Set(Of(node).link_ns, each_ns);
}
void Links::SetDelay(const std::string& node, int64_t delay_ns) {
  if (Knows(node)) Set(Of(node).delay_ns, delay_ns);
}
void Links::SetDiskCost(const std::string& node, Activity activity, int64_t each_ns) {
  if (Knows(node) && activity <= Activity::kSync) Set(Of(node).disk_ns[std::to_underlying(activity)], each_ns);
}
void Links::StallDisk(const std::string& node, bool is_stalled) {
  if (Knows(node)) Set(Of(node).is_stalled, is_stalled);
}
void Links::FillDisk(const std::string& server, bool is_full) {
  if (Knows(server)) Set(Of(server).is_full, is_full);
}
void Links::KeepUnsynced(const std::string& server, bool keeps) {
  if (Knows(server)) Set(Of(server).keeps_unsynced, keeps);
}
void Links::CutPower(const std::string& server, bool is_off) {
  has_lost_power_ = true;
  if (Knows(server)) Set(Of(server).has_no_power, is_off);
}
void Links::Forget(const std::string& node, const std::string& other, bool also_opened) {
  if (!Knows(node) || !Knows(other)) return;
  for (const bool forgets : {true, false}) {
    Of(node).forgets_opened[NumberOf(other)] = forgets && also_opened;
    Set(Of(node).forgets_accepted[NumberOf(other)], forgets);
  }
}
void Links::ChangeAddress(const std::string& server) {
  if (Knows(server)) Set(Of(server).moves, Of(server).moves + 1);
}
void Links::HideName(const std::string& server, bool is_hidden) {
  if (Knows(server)) Set(Of(server).is_name_hidden, is_hidden);
}
void Links::FailName(const std::string& server, bool fails) {
  if (Knows(server)) Set(Of(server).is_name_failing, fails);
}

bool Links::HasLinks() const { return page_->has_links; }
bool Links::HasDiskOf(const std::string& node) const {
  return NumberOf(node) < nodes_.size() && page_->has_disk[NumberOf(node)];
}

bool Links::IsHalfOpen(const std::string& node, const std::string& peer) {
  if (std::max(NumberOf(node), NumberOf(peer)) == nodes_.size()) return false;
  Tell();
  return page_->counts[NumberOf(node)].is_half_open[NumberOf(peer)];
}

LinkCounts Links::CountsOf(const std::string& node) const {
  if (NumberOf(node) == nodes_.size()) return {};
  const relay::Counts& counts = page_->counts[NumberOf(node)];
  return {.bytes = counts.bytes,
          .sent_bytes = counts.sent_bytes,
          .pieces = counts.pieces,
          .held = counts.held,
          .resets = counts.resets,
          .read_bytes = counts.disk[relay::kRead],
          .written_bytes = counts.disk[relay::kWrite],
          .syncs = counts.disk[relay::kSync],
          .stalled = counts.stalled,
          .stalled_syncs = counts.stalled_syncs,
          .paid = counts.paid,
          .lost = counts.lost,
          .refused_writes = counts.refused_writes,
          .failed_lookups = counts.failed_lookups};
}

std::string Links::BypassBetween(const std::string& one, const std::string& other, bool slows) const {
  const size_t a = NumberOf(one), b = NumberOf(other);
  if (a == b || std::max(a, b) == nodes_.size()) return "";
  const int found = page_->counts[a].bypasses[b] | page_->counts[b].bypasses[a];
  const std::string between = " between " + one + " and " + other + "; ";
  if ((found & relay::kUnixSocket) != 0) return "the Unix socket" + between + "let them talk over TCP";
  if ((found & relay::kMulticast) != 0) return "the multicast" + between + "give them each other's addresses";
  if ((found & relay::kOtherProtocol) != 0) return "the SCTP or raw sockets" + between + "let them use TCP or UDP";
  if ((found & relay::kDirectStream) != 0) return "a connection" + between + "it was handed over, or made by io_uring";
  if (slows && (found & relay::kUnslowedDatagrams) != 0)
    return "the broadcast or connected UDP socket" + between + "let them talk over TCP";
  return "";
}

std::string Links::Failure() {
  if (!process_.Running()) return "the relay has ended: " + WhyEnded(process_.End(), command_.output);
  if (!page_->has_missed) return failure_;
  return "the relay has missed calls of " + nodes_.at(page_->missed_node) + ", because " + page_->missed_because;
}

size_t Links::NumberOf(const std::string& node) const {
  return static_cast<size_t>(std::ranges::find(nodes_, node) - nodes_.begin());
}
relay::Settings& Links::Of(const std::string& node) { return page_->settings[NumberOf(node)]; }

bool Links::Knows(const std::string& node) {
  if (NumberOf(node) < nodes_.size()) return true;
  failure_ = "the relay has no node \"" + node + "\"";
  return false;
}

template <typename Value>
void Links::Set(Value& setting, Value value) {
  if (std::exchange(setting, value) != value) Tell();
}

// The relay answers while a simulated clock stands, too.
void Links::Tell() {
  constexpr useconds_t kLookUs = 50;
  const uint64_t asked = ++page_->asked;
  const int64_t end_ns = write(*bell_, "", 1) == 1 && failure_.empty() ? NowNsOn(nullptr) + kPatienceNs : 0;
  while (page_->obeyed != asked && process_.Running() && NowNsOn(nullptr) < end_ns) usleep(kLookUs);
  if (page_->obeyed != asked && failure_.empty()) failure_ = "the relay does not answer";
}

Result<std::shared_ptr<Links>> Links::Start(std::vector<std::string> nodes, const Relaying& relaying,
                                            const std::string& directory, int network, SimulatedClock* clock) {
  if (nodes.size() > relay::kNodesMax)
    return Fail(Code::kInvalidArgument,
                "faults of links and disks work for " + std::to_string(relay::kNodesMax - 1) + " servers at most");
  for (const std::string& name : relaying.disks)
    if (std::ranges::count(nodes, name) == 0)
      return Fail(Code::kInvalidArgument, "the relay has no node \"" + name + "\"");
  const std::string folder = directory + "/relay", bell_path = folder + "/" + relay::kBellFile;
  const bool is_made = mkdir(folder.c_str(), S_IRWXU) == 0 && mkfifo(bell_path.c_str(), S_IRUSR | S_IWUSR) == 0;
  Descriptor bell(is_made ? open(bell_path.c_str(), O_RDWR | O_NONBLOCK | O_CLOEXEC) : -1);
  if (!bell)
    return Fail(Code::kUnavailable, "cannot make " + bell_path + ": " + std::generic_category().message(errno));
  auto page = MakeSharedPage<relay::Page>(folder + "/" + relay::kPageFile);
  if (!page) return std::unexpected(page.error());
  (*page)->nodes = nodes.size();
  (*page)->has_links = relaying.links;
  (*page)->has_names = std::ranges::contains(nodes, kHelpers);
  for (size_t i = 0; i < nodes.size(); ++i) {
    (*page)->has_disk[i] = relaying.disks.contains(nodes[i]);
    if (nodes[i] != kHelpers && nodes[i] != model::kLoadNode) nodes[i].copy((*page)->names[i], relay::kNameMax - 1);
  }
  Command command{{RelayPath()}, TargetEnvironment(), folder, folder + "/output", kNoTimeout};
  command.network = network;
  if (clock != nullptr) clock->GiveTo(command);
  auto process = Process::Start(command);
  if (!process) return std::unexpected(process.error());
  std::shared_ptr<Links> running(
      new Links(std::move(nodes), std::move(command), *std::move(page), std::move(bell), *std::move(process)));
  if (std::string failure = running->Failure(); !failure.empty()) return Fail(Code::kUnavailable, std::move(failure));
  return running;
}

const std::string& WhyNoRelay() {
  static const std::string kWhy = []() -> std::string {
    if (access(RelayPath().c_str(), X_OK) != 0) return RelayPath() + " is missing; build or install CSnake again";
    const auto directories = RunDirectories::Make();
    if (!directories) return directories.error().message;
    const std::string why = TryRelay((*directories)->path());
    if (why.empty()) return "";
    return "this machine cannot relay links and disks (" + why +
           "); use Linux 5.15 or later, outside any sandbox that forbids seccomp's user notification or uses it itself";
  }();
  return kWhy;
}

}  // namespace csnake::runner
