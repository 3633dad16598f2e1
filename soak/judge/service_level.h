// soak/judge/service_level.h — is the service level back, and if not, is it on its way?
//
// The service level is back while health is within the controls' noise or 5 %, every server that CSnake did not remove
// is ready, and no signal is outside its bounds or drifting out of them. Dips that controls have too do not count, and
// neither does a killed node's share of the health. Pure. Cost: linear in the looks.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "soak/judge/measures.h"

namespace csnake::soak {

// The part of the service level that was lacking last.
enum class Lack : uint8_t { kNothing, kHealth, kSignal, kDrift, kUnready, kRestart, kProcess, kFrozen };

class ServiceLevel {
 public:
  // Of the looks in `watch`. `measures` must outlive it.
  ServiceLevel(const Measures& measures, Span watch, int64_t calm_ns);

  Span down() const { return {watch_.begin, back_}; }  // Up to the last lack.
  Span back() const { return {back_, watch_.end}; }    // The good spell that has followed; it may be empty.
  Lack lack() const { return lack_; }
  bool IsCalm() const;  // The good spell has lasted for the calm time.

  // Whether health has been above normal within the calm time, while a backlog is left. The system may still drown in it.
  bool CatchesUp() const;
  // Whether the worst values of some part are clearly better in the last third of `span` than before.
  bool Improves(Span span) const;
  // The time after down() at which the trend of the worst values reaches normal. Absent: some part has no such trend.
  std::optional<int64_t> TrendNs() const;

  model::Dips DipsIn(Span span) const;

 private:
  // How far one part is from normal at each look: health as a share of the usual one, a signal in its own unit.
  struct Deficit {
    std::vector<double> values = {};
    double tolerance = 0;
    double deviation = 0;  // Of a mean over one second.
  };

  void FindDip(const std::vector<double>& losses, const model::Dips::Losses& usual, Lack lack);
  void Lacks(size_t end, Lack lack);
  double Tolerance(size_t scale, int64_t length_ns) const;
  int64_t ScaleNs(size_t scale) const;
  std::vector<Deficit> Deficits() const;
  double WorstIn(const Deficit& deficit, Span span, int64_t most_ns = INT64_MAX) const;
  double NoiseIn(const Deficit& deficit, Span span) const;
  std::optional<int64_t> TrendOf(const Deficit& deficit) const;

  const Measures& measures_;
  Span watch_;
  int64_t calm_ns_;
  std::vector<double> lost_health_;   // At each look, as a share of what the survivors should serve.
  std::vector<double> lost_signals_;  // At each look: 1 while a signal is out of its bounds.
  size_t back_;
  Lack lack_ = Lack::kNothing;
};

// The share of health that may be lost over the longer spans of model::Dips. A system under stress loses a little by itself.
double ToleranceUnder(const model::Condition& condition);
// Whether controls with `usual` dips explain `dips`.
bool AreUsual(const model::Dips& dips, const model::Dips& usual, const model::Condition& condition);

// The time in which a signal would cross its bound at its pace in `span`. Absent: none drifts towards a bound.
std::optional<int64_t> DriftsOutInNs(const Measures& measures, Span span);
inline constexpr std::string_view kDrifts =
    "a signal still drifted towards its bound when the observation ended; a nearer bound would tell whether it crosses";

// As in model::Trial, up to the look `end`.
std::optional<int64_t> UnavailableNs(const Measures& measures, size_t end);
std::optional<int64_t> BackNs(const Measures& measures, size_t end);

}  // namespace csnake::soak
