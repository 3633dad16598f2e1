// runner/system/server_devices.h — the disk, links, processor and memory of one server: what it uses of them, and what slows them.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "model/disturb/stress.h"
#include "runner/system/links.h"
#include "runner/system/memory_limit.h"
#include "runner/system/slow_processor.h"

struct csnake_activity;

namespace csnake::runner {

// A cost that needs the relay is never paid without one. Threads: one at a time.
class ServerDevices final : public disturb::Devices {
 public:
  // `links`: null without a relay.
  ServerDevices(std::string name, csnake_activity& page, Links* links, ProcessTree& processes)
      : name_(std::move(name)), page_(page), links_(links), processor_(processes), memory_(processes) {}

  void SlowDisk(model::Activity activity, int64_t each_ns) override;
  void SlowMessages(int64_t each_ns) override;
  void NarrowLinks(int64_t each_ns) override;
  void DelayLinks(int64_t each_ns) override;
  void SlowProcessor(int64_t each_ns) override { processor_.SetCost(each_ns); }
  void LimitMemory(int64_t each_ns) override;

  disturb::Usage Used();
  uint64_t Paid() const;
  runner::SlowProcessor& processor() { return processor_; }
  MemoryLimit& memory() { return memory_; }

 private:
  bool RelaysDisk() const { return links_ != nullptr && links_->HasDiskOf(name_); }
  LinkCounts Relayed() const { return links_ != nullptr ? links_->CountsOf(name_) : LinkCounts(); }

  std::string name_;
  csnake_activity& page_;
  Links* links_;
  runner::SlowProcessor processor_;
  MemoryLimit memory_;
  uint64_t sent_ = 0, received_ = 0, link_bytes_ = 0;  // At the last Used().
};

}  // namespace csnake::runner
