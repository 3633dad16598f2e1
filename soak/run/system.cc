#include "soak/run/system.h"

#include <algorithm>

#include "model/runs/process_name.h"
#include "runner/process/process.h"
#include "soak/judge/headroom.h"
#include "soak/judge/signs.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Result;
using store::LiveProcess;

bool Lives(const std::vector<LiveProcess>& processes, uint32_t order) {
  return std::ranges::any_of(processes, [&](const LiveProcess& one) { return one.order == order && one.alive; });
}

// A server forks children for jobs that end, such as a snapshot.
bool IsChild(const std::vector<LiveProcess>& processes, const LiveProcess& process) {
  return std::ranges::any_of(processes, [&](const LiveProcess& other) {
    return other.alive && other.pid == process.parent && other.program == process.program;
  });
}

// Totals never fall, but a process can be read in the middle of its end.
uint64_t Gain(uint64_t total, uint64_t& last) { return total > last ? total - std::exchange(last, total) : 0; }

// Thousands of these grow together, so each begins with room for the looks of a short trial.
template <typename T>
void Lengthen(std::vector<T>& values, size_t looks, T none) {
  if (values.empty()) values.reserve(looks + kLeastDrainNs / kLookNs);
  while (values.size() < looks) values.push_back(none);
}

// An index for each key of `now`, given those of `before`. Both are sorted and nearly alike, so few need `learn`.
template <typename Sums, typename Learn>
Result<std::vector<std::optional<size_t>>> Carry(const Sums& before, const std::vector<std::optional<size_t>>& known,
                                                 const Sums& now, const Learn& learn) {
  std::vector<std::optional<size_t>> indexes;
  indexes.reserve(now.size());
  size_t at = 0;
  for (const auto& [key, sum] : now) {
    while (at < before.size() && before[at].first < key) ++at;
    if (at < before.size() && before[at].first == key) {
      indexes.push_back(known[at]);
      continue;
    }
    const Result<std::optional<size_t>> index = learn(key);
    if (!index) return std::unexpected(index.error());
    indexes.push_back(*index);
  }
  return indexes;
}

}  // namespace

std::string SuspensionWatch::Why() const {
  return world_.suspended_ns() > before_ns_ ? "CSnake or its machine was suspended meanwhile" : "";
}

void Spread(std::span<Sample> samples) {
  if (samples.size() < 2) return;
  for (const auto member : {&Sample::counts, &Sample::time_us}) {
    const std::vector<uint64_t> totals = samples.back().*member;
    for (size_t look = 0; look < samples.size(); ++look) {
      std::vector<uint64_t>& shares = samples[look].*member;
      shares.resize(totals.size());
      for (size_t i = 0; i < totals.size(); ++i)
        shares[i] = totals[i] == 0 ? 0 : totals[i] * (look + 1) / samples.size() - totals[i] * look / samples.size();
    }
  }
}

// A site that the catalogue lacks belongs to a program that csnake.yml does not name. One look asks for those once.
Result<System::Index> System::LearnSite(const store::Monitor& monitor, bool& asked) {
  const auto [at, is_new] = index_.try_emplace({monitor.site, monitor.value});
  if (!is_new) return at->second;
  while (!catalogue_ || (catalogue_->Find(monitor.site) == nullptr && !std::exchange(asked, true))) {
    auto catalogue = world_.sites(catalogue_ ? soak_->Modules() : std::vector<std::string>());
    if (!catalogue) return std::unexpected(catalogue.error());
    catalogue_ = *std::move(catalogue);
    for (auto& [comparison, numbers] : headroom_numbers_)
      for (std::optional<Index>& number : numbers)
        if (number && !*number) number.reset();
  }
  const model::Site* site = catalogue_->Find(monitor.site);
  if (site == nullptr || !site->excluded.empty() || site->kind == model::Kind::kBranch) return Index();
  faults_.push_back({monitor.site, site->kind, monitor.value});
  roles_.push_back(site->role);
  return at->second = faults_.size() - 1;
}

Result<void> System::LearnSites(const runner::SoakState& next) {
  bool asked = false;
  const size_t known = faults_.size();
  auto of_counts = Carry(state_.counts, of_counts_, next.counts,
                         [&](const store::Monitor& monitor) { return LearnSite(monitor, asked); });
  if (!of_counts) return std::unexpected(of_counts.error());
  of_counts_ = *std::move(of_counts);
  const store::LoopTimes none;
  of_times_ = *Carry(faults_.size() == known ? state_.times : none, of_times_, next.times, [&](model::SiteId site) {
    const auto at = index_.find({site, 0});
    return at != index_.end() && at->second && IsWork(faults_[*at->second]) ? at->second : Index();
  });
  counts_.resize(faults_.size());
  time_us_.resize(faults_.size());
  return {};
}

std::optional<model::Fault> System::FaultOf(const store::Monitor& monitor) const {
  const auto at = index_.find({monitor.site, monitor.value});
  const std::optional<size_t> index = at == index_.end() ? std::nullopt : at->second;
  return index ? std::optional(faults_[*index]) : std::nullopt;
}

// Hooks measure more than is kept, because a unit does not know which of its numbers are times.
System::Index System::LearnHeadroom(const store::LiveMargin& margin, bool outcome) {
  const model::Site* site = catalogue_ ? catalogue_->Find(margin.site) : nullptr;
  if (site == nullptr || !site->excluded.empty() || (margin.is_wait && site->role.checks != model::Checks::kWait))
    return std::nullopt;
  const bool has_outcomes = model::HasOutcomes(site->kind);
  const model::Fault fault{site->id, site->kind, static_cast<uint8_t>(has_outcomes == outcome)};
  // The way out of a failure tells how long a back-off has left.
  if (!ChecksTime(site->role) && (!(has_outcomes || outcome) || !ComparesWithBound(fault, site->role)))
    return std::nullopt;
  margins_.push_back({.fault = fault, .is_wait = margin.is_wait});
  return margins_.size() - 1;
}

std::vector<std::pair<size_t, store::Distances>> System::DistancesIn(const std::vector<store::LiveMargin>& margins) {
  std::vector<std::pair<size_t, store::Distances>> distances;
  for (const store::LiveMargin& margin : margins) {
    auto& numbers = headroom_numbers_[margin.comparison];
    for (const bool outcome : {false, true}) {
      const auto from = margin.From(outcome);
      if (!from) continue;
      std::optional<Index>& number = numbers[outcome ? 1 : 0];
      if (!number) number.emplace(LearnHeadroom(margin, outcome));
      if (*number) distances.emplace_back(**number, *from);
    }
  }
  return distances;
}

void System::AppendHeadroom(std::span<const Sample* const> samples, model::TrialRecord& record) const {
  const auto known = static_cast<ptrdiff_t>(record.margins.size());
  record.margins.insert(record.margins.end(), margins_.begin() + known, margins_.end());
  for (model::HeadroomSeries& series : record.margins) {
    Lengthen(series.least, record.looks.size(), -1.0F);
    Lengthen(series.most, record.looks.size(), -1.0F);
  }
  size_t look = record.looks.size() - samples.size();
  for (const Sample* sample : samples) {
    for (const auto& [number, distances] : sample->margins) {
      record.margins[number].least[look] = distances.least;
      record.margins[number].most[look] = distances.most;
    }
    ++look;
  }
}

Sample System::Since(const runner::SoakState& next) {
  Sample sample{.look = {.length_ns = state_.at_ns == 0 ? 0 : next.at_ns - state_.at_ns,
                         .health = next.health_at_ns != state_.health_at_ns ? next.health : std::nullopt,
                         .held = Gain(soak_->Held(), held_),
                         .cpu_ns = next.cpu_ns - state_.cpu_ns,
                         .longest_wait_ns = next.pressure.longest_ns - state_.pressure.longest_ns,
                         .machine_busy_ns = next.pressure.busy_ns - state_.pressure.busy_ns}};
  sample.look.headroom = next.headroom;
  sample.look.folder_bytes = next.folder_bytes;
  sample.look.paid = Gain(soak_->Paid(), paid_);
  sample.look.reports = sample.look.health ? next.health_reports : 0;
  sample.look.load_restarted = next.load_restarts != state_.load_restarts;
  sample.look.server_restarts = next.server_restarts - state_.server_restarts;
  sample.offers = {next.offers.sent - state_.offers.sent, next.offers.messages - state_.offers.messages};
  return sample;
}

void System::AddCounts(const runner::SoakState& next, Sample& sample) {
  std::vector<uint64_t> totals(faults_.size());
  for (size_t i = 0; i < next.counts.size(); ++i)
    if (const Index index = of_counts_[i]) totals[*index] += next.counts[i].second;
  sample.counts.resize(faults_.size());
  sample.time_us.resize(faults_.size());
  for (size_t i = 0; i < faults_.size(); ++i) sample.counts[i] = Gain(totals[i], counts_[i]);
  for (size_t i = 0; i < next.times.size(); ++i)
    if (const Index index = of_times_[i]) sample.time_us[*index] = Gain(next.times[i].second / 1000, time_us_[*index]);
  sample.margins = DistancesIn(next.margins);
}

Result<Sample> System::Look(bool counts) {
  if (stop_.load() >= runner::kStopStarting)
    return model::Fail(model::Code::kInterrupted, "interrupted; the same command continues where it was");
  soak_->RestUntil(state_.at_ns == 0 ? 0 : state_.at_ns + kLookNs);
  auto next = counts ? soak_->Now() : soak_->NowWithoutCounts();
  if (!next) return std::unexpected(next.error());
  if (auto good = counts ? LearnSites(*next) : Result<void>(); !good) return std::unexpected(good.error());
  Sample sample = Since(*next);
  if (counts) {
    AddCounts(*next, sample);
  } else {
    next->counts = std::move(state_.counts);
    next->times = std::move(state_.times);
    next->processes = std::move(state_.processes);
  }
  state_ = *std::move(next);
  if (state_.spoiled.empty()) state_.spoiled = suspensions_.Why();
  if (!killed_.empty() && killed_ns_ == 0) killed_ns_ = state_.at_ns;
  if (fixed_) Reseat();
  if (IsJustKilled()) NoteVictims();
  sample.look.unready = !state_.starting_servers.empty();
  sample.look.missing = MissingProgram().empty() ? 0 : 1;
  return sample;
}

void System::Append(std::span<const Sample* const> samples, model::TrialRecord& record) const {
  if (samples.empty()) return;
  for (size_t i = record.series.size(); i < faults_.size(); ++i)
    record.series.push_back({faults_[i], roles_[i], {}, {}});
  const size_t first = record.looks.size();
  for (const Sample* sample : samples) record.looks.push_back(sample->look);
  for (size_t i = 0; i < record.series.size(); ++i) {
    model::Series& series = record.series[i];
    const bool is_work = IsWork(faults_[i]);
    Lengthen(series.counts, record.looks.size(), uint64_t{0});
    if (is_work) Lengthen(series.time_us, record.looks.size(), uint64_t{0});
    for (size_t look = 0; look < samples.size(); ++look) {
      if (i >= samples[look]->counts.size()) continue;
      series.counts[first + look] = samples[look]->counts[i];
      if (is_work) series.time_us[first + look] = samples[look]->time_us[i];
    }
  }
  if (record.plan.role == model::TrialRole::kSweep || record.plan.role == model::TrialRole::kLongWatch)
    AppendHeadroom(samples, record);
}

void System::NoteProcesses() {
  const std::vector<LiveProcess>& now = state_.processes;
  if (!seats_) seats_ = now;
  std::erase_if(*seats_, [&](const LiveProcess& seat) {
    return !Lives(now, seat.order) || IsChild(now, seat) || std::ranges::count(state_.of_load, seat.pid) > 0;
  });
}

void System::FixSeats() {
  NoteProcesses();
  for (const LiveProcess& process : state_.processes) seen_.insert(process.order);
  fixed_ = true;
}

void System::ExpectAbsent(std::string name, size_t servers) {
  killed_ = std::move(name);
  killed_ns_ = 0;
  servers_ = servers;
}

void System::NoteVictims() {
  // An event that names a program does not say whose it is.
  if (std::ranges::count(state_.ended_servers, killed_) == 0) killed_servers_ = state_.ended_servers;
  if (state_.ended_servers.size() < servers_ || (seats_ && std::ranges::any_of(*seats_, &LiveProcess::alive))) return;
  killed_.clear();
  killed_servers_.clear();
  killed_processes_.clear();
}

bool System::IsJustKilled() const { return !killed_.empty() && state_.at_ns <= killed_ns_ + kSecond; }

void System::Reseat() {
  if (!seats_) return;
  const std::vector<LiveProcess>& now = state_.processes;
  for (LiveProcess& seat : *seats_) {
    seat.alive = Lives(now, seat.order);
    if (seat.alive) continue;
    if (IsJustKilled()) killed_processes_.insert(seat.order);
    const auto successor = std::ranges::find_if(now, [&](const LiveProcess& one) {
      return one.alive && one.program == seat.program && !seen_.contains(one.order) && !IsChild(now, one);
    });
    if (successor == now.end()) continue;
    seat.order = successor->order;
    seat.alive = true;
    seen_.insert(seat.order);
  }
}

std::string System::TakenAway() const {
  const bool is_replaced = !killed_processes_.empty() && seats_ && std::ranges::all_of(*seats_, &LiveProcess::alive);
  return is_replaced ? "" : killed_;
}

std::string System::MissingProgram() const {
  for (const std::string& server : state_.ended_servers)
    if (server != killed_ && std::ranges::count(killed_servers_, server) == 0) return server;
  if (!fixed_ || !seats_ || !state_.starting_servers.empty()) return "";
  const auto empty = std::ranges::find_if(
      *seats_, [&](const LiveProcess& seat) { return !seat.alive && !killed_processes_.contains(seat.order); });
  return empty == seats_->end() ? "" : empty->program.substr(empty->program.rfind('/') + 1);
}

std::optional<uint32_t> System::ProcessOf(const model::Trigger& trigger) const {
  if (trigger.program.empty()) return 0;
  if (!model::ProcessNameFromText(trigger.program).server.empty()) {
    const auto oldest = std::ranges::find_if(state_.processes, [&](const LiveProcess& process) {
      return process.alive && ToText(soak_->NameOf(process)) == trigger.program;
    });
    return oldest == state_.processes.end() ? std::nullopt : std::optional(oldest->order);
  }
  for (const auto& processes : {seats_.value_or(std::vector<LiveProcess>()), state_.processes})
    for (const LiveProcess& process : processes)
      if (process.alive && process.program == trigger.program && process.instance == trigger.instance)
        return process.order;
  return std::nullopt;
}

std::optional<uint32_t> System::ProcessOf(const model::Condition& condition) const {
  if (condition.slowed_in.empty()) return 0;
  for (const LiveProcess& process : state_.processes)
    if (process.alive && (condition.slowed_in == model::ShortNameOf(process.program, process.instance) ||
                          condition.slowed_in == model::ShortNameOf(ToText(soak_->NameOf(process)), 0)))
      return process.order;
  return std::nullopt;
}

}  // namespace csnake::soak
