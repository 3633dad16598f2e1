#include "runner/system/server_devices.h"

#include <algorithm>
#include <atomic>

#include "runtime/activity/page.h"

namespace csnake::runner {
namespace {

uint64_t Load(uint64_t& count) { return std::atomic_ref(count).load(); }

}  // namespace

void ServerDevices::SlowDisk(model::Activity activity, int64_t each_ns) {
  if (RelaysDisk()) return links_->SetDiskCost(name_, activity, each_ns);
  std::atomic_ref(page_.each_ns[std::to_underlying(activity)]) = each_ns;
  std::atomic_ref(page_.disk_free_ns) = 0;
}

void ServerDevices::SlowMessages(int64_t each_ns) { std::atomic_ref(page_.each_ns[CSNAKE_MESSAGE]) = each_ns; }

void ServerDevices::NarrowLinks(int64_t each_ns) {
  if (links_ != nullptr) links_->SetBandwidth(name_, each_ns);
}

void ServerDevices::DelayLinks(int64_t each_ns) {
  if (links_ != nullptr) links_->SetDelay(name_, each_ns);
}

void ServerDevices::StallDisk(bool is_stalled) {
  if (RelaysDisk()) return links_->StallDisk(name_, is_stalled);
  std::atomic_ref(page_.is_stalled) = is_stalled ? 1 : 0;
}

// The library counts the links of a system without a relay, and the relay those of a server without the library.
disturb::Usage ServerDevices::Used() {
  const LinkCounts relayed = Relayed();
  const uint64_t messages = Load(page_.count[CSNAKE_MESSAGE]);
  return {.read_bytes = RelaysDisk() ? relayed.read_bytes : Load(page_.count[CSNAKE_READ]),
          .written_bytes = RelaysDisk() ? relayed.written_bytes : Load(page_.count[CSNAKE_WRITE]),
          .syncs = RelaysDisk() ? relayed.syncs : Load(page_.count[CSNAKE_SYNC]),
          .messages = messages,
          .link_bytes = std::max(Load(page_.socket_bytes), relayed.bytes),
          .link_pieces = std::max(messages, relayed.pieces),
          .processor_ns = static_cast<uint64_t>(processor_.UsedNs())};
}

uint64_t ServerDevices::Paid() const { return Load(page_.paid) + Relayed().paid + processor_.stops(); }

uint64_t ServerDevices::Stalled() const { return Load(page_.stalled) + Relayed().stalled; }

}  // namespace csnake::runner
