#include "campaign/rate_log.h"

#include <algorithm>

#include "campaign/tuning.h"
#include "model/timeouts.h"

namespace csnake::campaign {

void RateLog::Expect(const std::vector<model::Fault>& faults) {
  for (const model::Fault& fault : faults) {
    index_[{fault.site, fault.value}] = faults_.size();
    faults_.push_back(fault);
  }
}

bool RateLog::IsHandledCase(size_t fault) const {
  const model::Site* site = catalogue_->Find(faults_[fault].site);
  return site != nullptr && model::IsHandledCase(*site, faults_[fault].value != 0);
}

double RateLog::Occupancy(size_t fault, size_t begin, size_t end) const {
  const auto length_ns = static_cast<double>(TimeAt(end) - TimeAt(begin));
  return length_ns > 0 ? static_cast<double>(At(fault, end).time_ns - At(fault, begin).time_ns) / length_ns : 0;
}

void RateLog::Add(const runner::SoakState& state) {
  Look look{.at_ns = state.at_ns, .health = state.health, .totals = std::vector<Total>(faults_.size())};
  if (health_at_ns_ > 0) health_gap_ns_ = std::max(health_gap_ns_, state.health_at_ns - health_at_ns_);
  health_at_ns_ = state.health_at_ns;
  if (health_gap_ns_ > 0 && state.at_ns - health_at_ns_ > kSilentGaps * health_gap_ns_) look.health = 0;
  for (const auto& [monitor, count] : state.counts) {
    const auto [at, is_new] = index_.try_emplace({monitor.site, monitor.value});
    if (is_new) {
      const model::Site* site = catalogue_->Find(monitor.site);
      if (site != nullptr && site->excluded.empty() && site->kind != model::Kind::kBranch) {
        at->second = faults_.size();
        faults_.push_back({monitor.site, site->kind, monitor.value});
        look.totals.emplace_back();
      }
    }
    if (at->second) look.totals[*at->second].count += count;
  }
  for (const auto& [site, time_ns] : state.times)
    if (const auto at = index_.find({site, 0}); at != index_.end() && at->second)
      look.totals[*at->second].time_ns = time_ns;
  looks_.push_back(std::move(look));
  if (looks_.size() <= kLooksKept) return;
  looks_.pop_front();
  ++forgotten_;
}

}  // namespace csnake::campaign
