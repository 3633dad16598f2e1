#include "tests/support/generated/system.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <set>
#include <utility>

#include "model/runs/word_hash.h"

namespace csnake::generated {
namespace {

using model::Kind;
using model::Op;
using model::Sort;
using Origin = Point::Origin;

constexpr size_t kPointsEachFunction = 4, kFunctionsEachPart = 40;
constexpr double kSharedInAll = 8;      // Shared points that every test reaches; the n-th is in 8 / n of the tests.
constexpr size_t kNeighbourhood = 600;  // Points around a test's own, of which it reaches
constexpr double kNeighbours = 110;     // about so many.
constexpr double kLeastEffects = 13;    // Tried, of an experiment that has any; half of them lie at a lower level.

// What each draw is for.
enum Purpose : uint8_t { kId, kKind, kTrait, kSize, kReach, kCause, kEffect, kPlant };

double Pareto(double share, double most) { return std::min(most, std::pow(share, -1 / 1.5)); }

class Maker {
 public:
  Maker(size_t edges, uint64_t seed) : system_{.seed = seed}, ordinary_(std::max<size_t>(edges / 10, 30)) {
    for (size_t test = 0; test < std::max<size_t>(edges / 200, 5); ++test) {
      const std::string number = std::to_string(10'000'000 + test).substr(1);
      system_.tests.push_back({"Suite" + number.substr(0, 6) + ".RecoversInCase" + number.substr(6)});
    }
  }

  System Make() {
    for (size_t point = 0; point < ordinary_; ++point) AddOrdinary(point);
    const std::vector<size_t> ends = OwnPoints();
    for (size_t test = 0; test < system_.tests.size(); ++test)
      FillTest(test, test == 0 ? 0 : ends[test - 1], ends[test]);
    const size_t planted = std::max<size_t>(ordinary_ / 500, 5);
    size_t cycle = 0;
    for (const Origin origin : {Origin::kPlanted, Origin::kOppositeOptions, Origin::kRace})
      for (size_t left = origin == Origin::kPlanted ? planted : planted / 4; left > 0; --left) Plant(cycle++, origin);
    for (size_t test = 0; test < system_.tests.size(); ++test) FinishTest(test);
    return std::move(system_);
  }

 private:
  uint64_t Number(Purpose purpose, uint64_t a, uint64_t b = 0, uint64_t c = 0) const {
    return Draw({system_.seed, purpose, a, b, c});
  }
  double Part(Purpose purpose, uint64_t a, uint64_t b = 0, uint64_t c = 0) const {
    return Share({system_.seed, purpose, a, b, c});
  }

  // Its branches: an option of its part, a limit, and a flag or a sum, which only Z3 decides.
  void AddFunction() {
    const size_t number = system_.functions.size();
    const std::string part = "Part" + std::to_string(number / kFunctionsEachPart);
    const auto local = [](const char* name) { return model::Term(name, Sort::kInteger); };
    const model::Formula third =
        number % 20 == 0
            ? model::Apply(Op::kLess, {model::Apply(Op::kAdd, {local("queued"), local("size")}), local("room")})
            : model::Term("stopping", Sort::kBoolean);
    model::Function function{
        .id = {Number(kId, 0, number)},
        .name = "store::" + part + "::Step" + std::to_string(number),
        .file = "src/" + part + ".cc",
        .line = static_cast<int>(50 * (number % kFunctionsEachPart) + 1),
        .branches = {{0, 1, model::Term(part + "::options_.fast" + std::to_string(number % 3), Sort::kBoolean, true)},
                     {1, 2, model::Apply(Op::kLess, {local("queued"), model::Integer(std::ssize(part) + 64)})},
                     {2, 3, third}}};
    system_.functions.push_back(function.id);
    system_.catalogue.functions.emplace(function.id, std::move(function));
  }

  Point& AddPoint(Kind kind, Origin origin) {
    const size_t number = system_.points.size();
    const model::Function& function = system_.catalogue.functions.at(system_.functions.back());
    model::Site site;
    site.id = {Number(kId, 1, number)};
    site.kind = kind;
    site.file = function.file;
    site.line = function.line + 4 + static_cast<int>(10 * (number % kPointsEachFunction));
    site.column = 3;
    site.function = function.id;
    site.text = kind == Kind::kDelay ? "for (const Request& request : pending_)" : "now - sent_at > timeout_";
    if (kind == Kind::kDetector)
      site.role = {origin == Origin::kRace ? model::Checks::kState : model::Checks::kTime, model::Reaction::kGivesUp};
    system_.catalogue.sites.emplace(site.id, site);
    return system_.points.emplace_back(
        Point{.fault = {site.id, kind, kind == Kind::kDetector ? uint8_t{1} : uint8_t{0}},
              .function = system_.functions.size() - 1,
              .origin = origin,
              .level = Part(kTrait, 0, number)});
  }

  void AddOrdinary(size_t number) {
    if (number % kPointsEachFunction == 0) AddFunction();
    const double share = Part(kKind, number);
    const Kind kind = share < 0.3   ? Kind::kDelay
                      : share < 0.6 ? Kind::kDetector
                      : share < 0.8 ? Kind::kThrow
                                    : Kind::kErrorReturn;
    Point& point = AddPoint(kind, Origin::kOrdinary);
    point.noisy = Part(kTrait, 1, number) < (kind == Kind::kDelay ? 0.3 : 0.01);
    if (kind != Kind::kDelay) return;
    point.periodic = Part(kTrait, 2, number) < 0.08;
    if (Part(kTrait, 3, number) < 0.4)
      point.parent = outer_;
    else
      outer_ = number;
  }

  // Where the points end that each test is the first to inject.
  std::vector<size_t> OwnPoints() const {
    std::vector<double> sums;
    sums.reserve(system_.tests.size());
    for (size_t test = 0; test < system_.tests.size(); ++test) sums.push_back(Pareto(Part(kSize, 0, test), 60));
    std::partial_sum(sums.begin(), sums.end(), sums.begin());
    std::vector<size_t> ends;
    ends.reserve(sums.size());
    for (const double sum : sums)
      ends.push_back(static_cast<size_t>(sum / sums.back() * static_cast<double>(ordinary_)));
    return ends;
  }

  void FillTest(size_t number, size_t begin, size_t end) {
    Test& test = system_.tests[number];
    for (size_t point = begin; point < end; ++point) {
      test.reach.push_back(point);
      test.experiments.push_back({point});
    }
    for (size_t point = 0; point < ordinary_ / 50; ++point)
      if (Part(kReach, 0, number, point) * static_cast<double>(point + 1) < kSharedInAll) test.reach.push_back(point);
    const auto neighbours = static_cast<size_t>(kNeighbours / 2 * Pareto(Part(kSize, 1, number), 10));
    for (size_t i = 0; i < neighbours; ++i)
      test.reach.push_back(
          (begin + Number(kReach, 1, number, i) % kNeighbourhood + kNeighbourhood * ordinary_ - kNeighbourhood / 2) %
          ordinary_);
    std::set<size_t> tried(test.reach.begin(), test.reach.begin() + static_cast<ptrdiff_t>(end - begin));
    for (size_t point = begin; point < end; ++point) {
      const size_t other = test.reach[Number(kCause, 0, point) % test.reach.size()];
      if (const double share = Part(kCause, 1, point); share < 0.27 && tried.insert(other).second)
        test.experiments.push_back({.cause = other, .later = share < 0.023});
    }
  }

  // One loop and up to five errors; every fifth has two loops.
  void Plant(size_t cycle, Origin origin) {
    const bool decoy = origin != Origin::kPlanted;
    const Kind error = origin == Origin::kRace ? Kind::kDetector : Kind::kThrow;
    const size_t length = decoy ? 2 : cycle % 5 == 4 ? 4 : 2 + Number(kPlant, 0, cycle) % 5;
    const size_t first = system_.points.size();
    Planted& planted = system_.planted.emplace_back(Planted{.faults = {}, .decoy = decoy});
    for (size_t hop = 0; hop < length; ++hop) {
      AddFunction();
      const bool loop = hop == 0 || (!decoy && cycle % 5 == 4 && hop == 2);
      planted.faults.push_back(AddPoint(loop ? Kind::kDelay : error, origin).fault);
    }
    size_t number = 0;
    for (size_t hop = 0; hop < length; ++hop) {
      const size_t tests = system_.tests.size();
      number = (number + 1 + Number(kPlant, 1, cycle, hop) % (tests - 1)) % tests;
      const size_t next = first + (hop + 1) % length;
      Test& test = system_.tests[number];
      test.reach.insert(test.reach.end(), {first + hop, next});
      test.experiments.push_back({first + hop, {next}});
    }
  }

  bool MayBeEffect(size_t number) const {
    const Point& point = system_.points[number];
    return point.origin == Origin::kOrdinary || (point.origin == Origin::kPlanted && point.fault.kind != Kind::kDelay);
  }

  void AddEffects(size_t number, const std::vector<size_t>& reach, Experiment& experiment) const {
    const size_t cause = experiment.cause;
    if (experiment.effects.empty() && Part(kEffect, number, cause) < 0.4) return;
    const double tries =
        kLeastEffects * Pareto(Part(kSize, 2 + number, cause), static_cast<double>(reach.size()) / kLeastEffects);
    for (size_t i = 1; static_cast<double>(i) <= tries; ++i) {
      const size_t effect = reach[Number(kEffect, number, cause, 2 * i) % reach.size()];
      const bool onwards = system_.points[effect].level > system_.points[cause].level;
      if (MayBeEffect(effect) && effect != cause && (onwards || Part(kEffect, number, cause, 2 * i + 1) < 0.02))
        experiment.effects.push_back(effect);
    }
    SortAndUnique(experiment.effects);
  }

  static void SortAndUnique(std::vector<size_t>& points) {
    std::ranges::sort(points);
    points.erase(std::ranges::unique(points).begin(), points.end());
  }

  void FinishTest(size_t number) {
    Test& test = system_.tests[number];
    for (size_t i = test.reach.size(); i-- > 0;)
      if (const std::optional<size_t> parent = system_.points[test.reach[i]].parent) test.reach.push_back(*parent);
    SortAndUnique(test.reach);
    for (Experiment& experiment : test.experiments) AddEffects(number, test.reach, experiment);
  }

  System system_;
  size_t ordinary_;
  std::optional<size_t> outer_;  // The last loop without a parent.
};

}  // namespace

uint64_t Draw(std::initializer_list<uint64_t> words) { return model::HashWords({0, 0}, model::HashWords(words)); }

double Share(std::initializer_list<uint64_t> words) {
  return std::ldexp(static_cast<double>(Draw(words) >> 12) + 0.5, -52);
}

System MakeSystem(size_t edges, uint64_t seed) { return Maker(edges, seed).Make(); }

}  // namespace csnake::generated
