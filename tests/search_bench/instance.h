// tests/search_bench/instance.h — a generated system as the recorder sees and disturbs it.
#pragma once

#include <string>
#include <vector>

#include "explore.h"
#include "runner/system/soak.h"
#include "service.h"

namespace csnake::search_bench {

inline constexpr const char* kProgram = "/bin/server";

class Instance final : public runner::Soak {
 public:
  // It adds the real time that it would take to `spent_ns`.
  Instance(const Blueprint& blueprint, const config::Soak& soak, const Launch& launch, int64_t& spent_ns);

  model::Result<runner::SoakState> Now() override;
  model::Result<runner::SoakState> NowWithoutCounts() override;
  void RestUntil(int64_t end_ns) override;
  model::Result<int> Arm(const runner::Armed& armed) override;
  runner::Made MadeOf(int) const override { return made_; }
  void Disarm(int) override;
  model::Result<void> Hold(std::span<const model::Fault> faults, int64_t) override;
  uint64_t Held() const override { return service_.held; }
  void Release() override;
  void SetCost(model::SiteId site, int64_t each_ns, uint32_t process) override;
  uint64_t Paid() const override { return service_.paid; }
  std::vector<store::LiveSlot> Slots() const override;
  std::vector<std::string> Modules() const override { return {}; }
  model::Result<void> Begin(const config::SoakEvent& event) override;
  model::Result<void> Finish(const config::SoakEvent& event) override;
  runner::Effect EffectOf(const config::SoakEvent& /*event*/) override { return {.struck = struck_, .count = 1}; }
  runner::LogTally& ReadLogs() override;
  std::string Output() const override { return ""; }
  std::string WhyUnseen(const std::string&) override {
    return blueprint_.sight == kOpaque ? "it is written in Go" : "";
  }

  void Rest(int64_t length_ns) { RestUntil(at_ns_ + length_ns); }
  const Service& service() const { return service_; }

 private:
  struct Shown {
    store::Monitor monitor;
    Meter* meter = nullptr;
    size_t part = 0, point = 0;
    bool is_sign = false;  // It is there before it has occurred.
  };

  void Show(size_t member, const runner::Relaying& relaying);
  void CountAllServers();

  const Blueprint& blueprint_;
  config::Soak soak_;
  model::Clock clock_;
  int64_t& spent_ns_;
  Service service_;
  std::vector<Shown> shown_;  // Sorted.
  Machine all_;               // Of the busiest member, and the signal.
  std::vector<std::array<double, kActivities>> counted_;
  int64_t at_ns_ = 1'000'000'000;
  int64_t health_at_ns_ = 0;
  std::optional<double> health_;
  runner::Made made_;
  runner::LogTally log_;
  std::vector<std::string> struck_;
};

// `blueprint` must outlive it.
Target TargetOf(const Blueprint& blueprint);

}  // namespace csnake::search_bench
