#include "runner/system/server_devices.h"

#include <algorithm>
#include <atomic>

#include "runner/intercept/activity/page.h"

namespace csnake::runner {
namespace {

uint64_t Load(uint64_t& count) { return std::atomic_ref(count).load(); }

}  // namespace

void ServerDevices::SlowDisk(model::Activity activity, int64_t each_ns) {
  if (RelaysDisk()) return links_->SetDiskCost(name_, activity, each_ns);
  if (std::atomic_ref(page_.each_ns[std::to_underlying(activity)]).exchange(each_ns) != each_ns)
    csnake_disk_restart(&page_.disk);
}

void ServerDevices::SlowMessages(int64_t each_ns) { std::atomic_ref(page_.each_ns[CSNAKE_MESSAGE]) = each_ns; }

void ServerDevices::NarrowLinks(int64_t each_ns) {
  if (links_ != nullptr) links_->SetBandwidth(name_, each_ns);
}

void ServerDevices::DelayLinks(int64_t each_ns) {
  if (links_ != nullptr) links_->SetDelay(name_, each_ns);
}

void ServerDevices::LimitMemory(int64_t each_ns) {
  memory_.Set(each_ns > 0 ? 1'000'000'000 * model::kActivityBytes / each_ns : 0);
}

// The library counts the links of a system without a relay, and the relay those of a server without the library.
disturb::Usage ServerDevices::Used() {
  const LinkCounts relayed = Relayed();
  const uint64_t messages = Load(page_.count[CSNAKE_MESSAGE]);
  const uint64_t sent = std::max(Load(page_.socket_bytes[CSNAKE_WRITE]), relayed.sent_bytes);
  const uint64_t received =
      std::max(Load(page_.socket_bytes[CSNAKE_READ]), relayed.bytes - std::min(relayed.bytes, relayed.sent_bytes));
  link_bytes_ += std::max(sent - sent_, received - std::min(received, received_));
  sent_ = sent;
  received_ = std::max(received, received_);
  return {.read_bytes = RelaysDisk() ? relayed.read_bytes : Load(page_.count[CSNAKE_READ]),
          .written_bytes = RelaysDisk() ? relayed.written_bytes : Load(page_.count[CSNAKE_WRITE]),
          .syncs = RelaysDisk() ? relayed.syncs : Load(page_.count[CSNAKE_SYNC]),
          .messages = messages,
          .link_bytes = link_bytes_,
          .link_pieces = std::max(messages, relayed.pieces),
          .processor_ns = static_cast<uint64_t>(processor_.UsedNs()),
          .memory_byte_seconds = memory_.byte_seconds()};
}

uint64_t ServerDevices::Paid() const {
  return Load(page_.paid) + Relayed().paid + processor_.stops() + memory_.limited_looks();
}

}  // namespace csnake::runner
