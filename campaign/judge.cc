#include "campaign/judge.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <tuple>

#include "campaign/tuning.h"
#include "model/ordinary.h"

namespace csnake::campaign {
namespace {

using model::Kind;
using model::Outcome;

// How long rates must have been outside, for "stayed".
int64_t ShortestStayNs(int64_t trigger_ns, int64_t window_ns, bool fresh) {
  const auto several =
      static_cast<int64_t>((fresh ? kFreshStayTriggers : kStayTriggers) * static_cast<double>(trigger_ns));
  return std::max({static_cast<int64_t>(kStayWindows) * window_ns, fresh ? kFreshStayNs : kStayNs, several});
}

class Judging {
 public:
  Judging(const RateLog& log, const Bands& bands, const Watched& watched)
      : log_(log), bands_(bands), watched_(watched) {}

  Judged Run() const {
    Judged judged;
    const int64_t elapsed = Between(watched_.trigger_end, watched_.now);
    const int64_t trigger = Between(watched_.trigger_begin, watched_.trigger_end);
    // One window more, and the log would forget the trigger.
    const bool last = watched_.now - watched_.trigger_begin + 2 * bands_.width() + 1 >= kLooksKept;
    const bool early = !last && elapsed < ShortestStayNs(trigger, WindowNs(), watched_.fresh);
    if (early && watched_.control) return judged;
    if (const auto at = QuietSince()) return {.outcome = Outcome::kRecovered, .recovered_at = *at};
    if (early) return judged;
    // The first quarter is the trigger's own wake.
    const size_t begin = watched_.trigger_end + (watched_.now - watched_.trigger_end) / 4;
    judged.persists = InEveryPart(begin, watched_.now, 3,
                                  [&](size_t fault, size_t from, size_t to) { return IsAbove(fault, from, to); });
    std::erase_if(judged.persists, [&](size_t fault) { return Fades(fault, begin); });
    Sort(judged.persists, begin);
    const auto stopped = InEveryPart(begin, watched_.now, 3, [&](size_t fault, size_t from, size_t to) {
      return HasStopped(fault, from, to) && log_.Count(fault, from, to) == 0;
    });
    // A loop that was slow and never turned again is stuck or gone; so is a system most of whose loops stopped. One that
    // went on after its stall and stops later has lost its work to the outage.
    const bool damaged =
        2 * stopped.size() > Busy(begin) || (watched_.slowed && IsStuck(*watched_.slowed, watched_.trigger_end));
    const bool fails = std::ranges::any_of(judged.persists, [&](size_t fault) { return FeedsItself(fault, begin); });
    // What feeds itself makes work: under the load of before there is more to do than before. Errors alone come
    // from something that is broken.
    const bool works_more = std::ranges::any_of(judged.persists, [&](size_t fault) { return IsWork(fault); });
    if (fails && works_more && !damaged) {
      judged.outcome = Outcome::kStayed;
      AddSaturated(judged.persists, begin);
      if (watched_.fresh) AddRecurring(judged.persists);
      DropWork(judged.persists, begin);
      Sort(judged.persists, begin);
    } else if (!stopped.empty() || damaged) {
      judged.outcome = Outcome::kDown;
      judged.stopped = stopped.empty() ? std::vector{*watched_.slowed} : stopped;
      judged.note = stopped.empty()
                        ? "the stalled loop never ran again"
                        : std::to_string(stopped.size()) + " of " + std::to_string(Busy(begin)) + " busy loops stopped";
    } else if (last || elapsed >= WatchMostNs(trigger, WindowNs(), watched_.fresh)) {
      const bool harmed = fails && (watched_.control || !IsHousekeeping(judged.persists, begin));
      judged.outcome = harmed ? Outcome::kDown : Outcome::kUndecided;
      judged.note = harmed ? "errors keep occurring, though nothing has more to do than before"
                           : "rates are not back in their baseline range, but nothing keeps failing";
    }
    return judged;
  }

  bool IsAbove(size_t fault, size_t begin, size_t end) const {
    const double windows = Windows(begin, end);
    const double count = log_.Count(fault, begin, end);
    return count > bands_.Most(fault, windows) && count > kClearlyMore * windows * bands_.Mean(fault) &&
           IsUnusual(log_, bands_, fault);
  }

 private:
  int64_t Between(size_t begin, size_t end) const { return log_.TimeAt(end) - log_.TimeAt(begin); }
  int64_t WindowNs() const { return static_cast<int64_t>(bands_.width()) * kLookNs; }
  double Windows(size_t begin, size_t end) const {
    return static_cast<double>(end - begin) / static_cast<double>(bands_.width());
  }
  bool IsWork(size_t fault) const { return log_.faults()[fault].kind == Kind::kDelay; }

  // Little is left of what it did.
  bool HasStopped(size_t fault, size_t begin, size_t end) const {
    const double expected = Windows(begin, end) * bands_.Mean(fault);
    const double count = log_.Count(fault, begin, end);
    return IsWork(fault) && bands_.Steady(fault) && expected >= kBusy && count < kClearlyLess * expected &&
           count < bands_.Least(fault, Windows(begin, end));
  }

  // Conditions answer otherwise, nothing fails, and the soak is as healthy as before: a buffer has filled since the bands
  // were learnt, and is trimmed from now on.
  bool IsHousekeeping(const std::vector<size_t>& persists, size_t begin) const {
    double sum = 0;
    for (size_t look = begin; look < watched_.now; ++look) sum += log_.HealthAt(look).value_or(0);
    const double before = log_.HealthAt(watched_.trigger_begin).value_or(0);
    return before > 0 && kClearlyMore * sum >= before * static_cast<double>(watched_.now - begin) &&
           std::ranges::all_of(persists, [&](size_t fault) { return model::HasOutcomes(log_.faults()[fault].kind); });
  }

  bool IsStuck(size_t fault, size_t begin) const {
    return log_.Count(fault, begin, watched_.now) == 0 && Windows(begin, watched_.now) * bands_.Mean(fault) >= kBusy;
  }

  using Test = std::function<bool(size_t fault, size_t begin, size_t end)>;
  std::vector<size_t> InEveryPart(size_t begin, size_t end, size_t parts, const Test& test) const {
    std::vector<size_t> found;
    for (size_t fault = 0; fault < log_.faults().size(); ++fault) {
      bool all = true;
      for (size_t part = 0; part < parts && all; ++part)
        all = test(fault, begin + (end - begin) * part / parts, begin + (end - begin) * (part + 1) / parts);
      if (all) found.push_back(fault);
    }
    return found;
  }

  // The look since which nothing was outside, when that is long enough.
  std::optional<size_t> QuietSince() const {
    const int64_t disturbed = Between(watched_.trigger_begin, watched_.now);
    const auto trigger = static_cast<double>(Between(watched_.trigger_begin, watched_.trigger_end));
    const int64_t needed = std::max(
        {static_cast<int64_t>(kQuietAfter) * WindowNs(), kQuietAfterNs, static_cast<int64_t>(kQuietTriggers * trigger),
         static_cast<int64_t>(static_cast<double>(disturbed) * kQuietShare / (1 + kQuietShare))});
    size_t begin = watched_.now;
    while (begin > watched_.trigger_end && Between(begin, watched_.now) < needed) --begin;
    if (Between(begin, watched_.now) < needed) return std::nullopt;
    const auto outside = [&](size_t fault, size_t from, size_t to) {
      return IsAbove(fault, from, to) || HasStopped(fault, from, to);
    };
    // As a whole: an outage may pause for longer than half of it.
    if (!InEveryPart(begin, watched_.now, 1, outside).empty()) return std::nullopt;
    // Earlier, if it was quiet before as well: the last two windows with the same rate outside.
    size_t at = begin;
    while (at >= watched_.trigger_end + 2 * bands_.width() &&
           InEveryPart(at - 2 * bands_.width(), at, 2, outside).empty())
      at -= bands_.width();
    return at < watched_.trigger_end + 2 * bands_.width() ? watched_.trigger_end : at;
  }

  bool Fades(size_t fault, size_t begin) const {
    const size_t third = (watched_.now - begin) / 3;
    const double most =
        std::max(log_.Count(fault, begin, begin + third), log_.Count(fault, begin + third, begin + 2 * third));
    return log_.Count(fault, watched_.now - third, watched_.now) < kFading * most;
  }

  // Errors do; work does when the healthy system hardly ever had it: more of what is done anyway may be one more timer.
  bool FeedsItself(size_t fault, size_t begin) const {
    return !IsWork(fault) || Windows(begin, watched_.now) * bands_.Mean(fault) < 1;
  }

  // A server that was busy before cannot do clearly more when it is overloaded. For the loop whose stall began the outage
  // it is enough to be above its band: without it only the clients' retries would be left, which look like damage.
  void AddSaturated(std::vector<size_t>& persists, size_t begin) const {
    const auto loop = watched_.slowed;
    if (loop && std::ranges::count(persists, *loop) == 0 &&
        log_.Count(*loop, begin, watched_.now) > bands_.Most(*loop, Windows(begin, watched_.now)))
      persists.push_back(*loop);
  }

  // An outage may come round too slowly for its errors to lie in every part of a watch: the time-out that begins each
  // round comes once in it.
  void AddRecurring(std::vector<size_t>& persists) const {
    const size_t begin = watched_.trigger_end, late = watched_.now - (watched_.now - begin) / 3;
    for (size_t fault = 0; fault < log_.faults().size(); ++fault)
      if (!IsWork(fault) && bands_.Mean(fault) == 0 && std::ranges::find(persists, fault) == persists.end() &&
          log_.Count(fault, begin, watched_.now) >= kRepeatedLine && log_.Count(fault, late, watched_.now) > 0)
        persists.push_back(fault);
  }

  // A condition that answers as it always did, only more often, tells no more than the work around it; nor does one
  // that a healthy system never comes to, unless it is handled: "too many failures in a row".
  void DropWork(std::vector<size_t>& persists, size_t begin) const {
    std::vector<size_t> telling;
    std::ranges::copy_if(persists, std::back_inserter(telling), [&](size_t fault) {
      return !model::HasOutcomes(log_.faults()[fault].kind) || AnswersOtherwise(fault, begin);
    });
    if (!telling.empty()) persists = std::move(telling);
  }

  bool AnswersOtherwise(size_t fault, size_t begin) const {
    double answers = 0, usual = 0;
    for (size_t i = 0; i < log_.faults().size(); ++i)
      if (log_.faults()[i].site == log_.faults()[fault].site) {
        answers += log_.Count(i, begin, watched_.now);
        usual += bands_.Mean(i);
      }
    if (usual == 0) return log_.IsHandledCase(fault);
    return log_.Count(fault, begin, watched_.now) / answers > kClearlyMore * bands_.Mean(fault) / usual;
  }

  size_t Busy(size_t begin) const {
    size_t busy = 0;
    for (size_t fault = 0; fault < log_.faults().size(); ++fault)
      busy += IsWork(fault) && bands_.Steady(fault) && Windows(begin, watched_.now) / 3 * bands_.Mean(fault) >= kBusy
                  ? 1
                  : 0;
    return busy;
  }

  // How much more time is spent in a loop than before the trigger; 0 for next to none. A loop that waits for work has
  // its thread all the time, before and after, and one that decodes messages hardly takes any.
  double MoreTime(size_t fault, size_t begin) const {
    const size_t end = watched_.trigger_begin;
    const double before =
        log_.Occupancy(fault, end - std::min(end - log_.first(), kLearnWindows * bands_.width()), end);
    const double now = log_.Occupancy(fault, begin, watched_.now);
    return IsWork(fault) && now > kClearlyMore * before && now - before >= kLeastOccupancy ? now - before : 0;
  }

  void Sort(std::vector<size_t>& faults, size_t begin) const {
    // Where time does not tell: by the factor, not by the difference: loops that every message passes are the busiest, and explain nothing.
    const auto more = [&](size_t fault) {
      return log_.Count(fault, begin, watched_.now) / (1 + Windows(begin, watched_.now) * bands_.Mean(fault));
    };
    // Errors tell more than answers of conditions, and these more than work.
    const auto rank = [&](size_t fault) {
      return IsWork(fault) ? 2 : model::HasOutcomes(log_.faults()[fault].kind) ? 1 : 0;
    };
    std::ranges::stable_sort(
        faults, {}, [&](size_t fault) { return std::tuple(rank(fault), -MoreTime(fault, begin), -more(fault)); });
  }

  const RateLog& log_;
  const Bands& bands_;
  const Watched& watched_;
};

}  // namespace

Judged Judge(const RateLog& log, const Bands& bands, const Watched& watched) {
  return Judging(log, bands, watched).Run();
}

std::vector<size_t> Above(const RateLog& log, const Bands& bands, size_t begin, size_t end) {
  const Watched watched;
  const Judging judging(log, bands, watched);
  std::vector<size_t> found;
  for (size_t fault = 0; fault < log.faults().size(); ++fault)
    if (judging.IsAbove(fault, begin, end)) found.push_back(fault);
  return found;
}

bool IsUnusual(const RateLog& log, const Bands& bands, size_t fault) {
  const model::Fault& one = log.faults()[fault];
  const double seconds = static_cast<double>(bands.width()) * kLookNs / kSecond;
  double answers = 0;
  for (size_t i = 0; i < log.faults().size(); ++i)
    if (log.faults()[i].site == one.site) answers += bands.Mean(i);
  return !model::IsOrdinary(one.kind, bands.Mean(fault) / seconds, answers / seconds);
}

int64_t WatchMostNs(int64_t trigger_ns, int64_t window_ns, bool fresh) {
  return static_cast<int64_t>(kPatience * static_cast<double>(ShortestStayNs(trigger_ns, window_ns, fresh)));
}

}  // namespace csnake::campaign
