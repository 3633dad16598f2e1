// soak/judge/measures.h — what a record says about one span of its looks, compared with the system's health.
//
// Pure. Cost: linear in the looks of the span, for each series that is asked about.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "model/trials/trial_record.h"
#include "soak/judge/sources.h"

namespace csnake::soak {

// The looks [begin, end).
struct Span {
  size_t begin = 0;
  size_t end = 0;

  // Part `number`, from 0, of so many equal ones.
  Span Part(size_t number, size_t of) const {
    return {begin + (end - begin) * number / of, begin + (end - begin) * (number + 1) / of};
  }
};

class Measures {
 public:
  explicit Measures(const model::TrialRecord& record);  // The record must outlive it.

  const model::TrialRecord& record() const { return record_; }
  Span before() const { return {0, record_.trigger_begin}; }
  // What is judged: the looks after the trigger, or after the release of an ablation.
  Span watch() const { return {record_.released.value_or(record_.trigger_end), record_.looks.size()}; }
  std::span<const model::TrialLook> Looks(Span span) const {
    return std::span(record_.looks).subspan(span.begin, span.end - span.begin);
  }
  int64_t Length(Span span) const { return ends_ns_[span.end] - ends_ns_[span.begin]; }
  double Seconds(Span span) const;
  // The last looks that together last `length_ns`; absent when `within` is shorter.
  std::optional<Span> Last(int64_t length_ns, Span within) const;

  static double Count(const model::Series& series, Span span);
  double Rate(const model::Series& series, Span span) const;  // A second.
  double Usual(const model::Series& series) const;            // A second, in health.
  double AtRest(const model::Series& series) const;  // The usual rate, or that before the trigger if it is higher.
  // Of a loop: the seconds a second that threads spent in it.
  double Occupancy(const model::Series& series, Span span) const;

  // False for an activity of a server with hooks, unless it has the cost: loops tell better what that server does.
  bool Tells(const model::Series& series) const;
  // Of an activity: the rate that other servers have given up, as after a failover. It is no more work, and no sign.
  double Moved(const model::Series& series, Span span) const;
  // Whether it occurs in the span, and a healthy system has it hardly or never. False for loops.
  bool IsNew(const model::Series& series, Span span) const;
  // New, and explicit (signs.h). What a system in good health answers many times a second is no failure either.
  bool IsFailure(const model::Series& series, Span span) const;
  bool Fails(Span span, double times = 1) const;  // Whether any failure occurs so often.
  // Whether a healthy system asks this condition too, and gets the other answer.
  bool IsReversed(const model::Series& series) const { return UsualAnswers(series) > Usual(series); }
  bool HasMoreWork(Span span, double factor) const;        // Whether any loop or activity IsAbove().
  double UsualAnswers(const model::Series& series) const;  // Of its condition, with either outcome; a second.
  // Whether its count is significantly more than `factor` times the usual one.
  bool IsAbove(const model::Series& series, Span span, double factor) const;
  // Whether it occurred in every second of health, and has significantly less than that divided by `factor`.
  bool IsBelow(const model::Series& series, Span span, double factor) const;
  bool IsFrozen(Span span) const;  // No hook has counted, where those of a healthy system do.

  const Sources& sources() const { return sources_; }
  // These are 0 when the soak reports no health.
  int64_t health_gap_ns() const { return health_gap_ns_; }  // The usual time between two values.
  double usual_health() const { return usual_health_; }
  double Health(Span span) const;
  double ExpectedHealth() const;        // The usual one, without a killed node's share.
  double HealthNoise(Span span) const;  // By so much its mean in the span may differ by chance.
  // The same of a span of this length, with the error of the usual health, as a share of the expected one.
  double NoiseShare(int64_t length_ns) const;
  // The deviation of a mean over one second, as such a share. It is taken from the steps between values, so a trend adds little.
  double StepNoiseShare(Span span) const;
  // These are rough, for ramps and for signs. service_level.h decides on a recovery.
  bool Serves(Span span) const;       // With about its expected health. True when the soak reports none.
  bool KeepsBounds(Span span) const;  // Each signal does so for most of the span.
  bool IsHealthBack(Span span) const { return Serves(span) && KeepsBounds(span); }

  // Whether other processes kept the system from getting the processor time that it asked for.
  bool IsStarved(Span span) const;

 private:
  void ReadHealth();
  bool IsSign(const model::Series& activity, Span span) const;
  double Deviation(const model::Series& series, double seconds) const;

  const model::TrialRecord& record_;
  Sources sources_;
  std::vector<int64_t> ends_ns_;  // Element i is the length of the first i looks.
  std::vector<double> health_;    // For each look: the newest value, or 0 after a silence.
  std::vector<const model::Series*> activities_;
  int64_t health_gap_ns_ = 0;
  double usual_health_ = 0;
  double health_deviation_ = 0;  // Of one value.
};

}  // namespace csnake::soak
