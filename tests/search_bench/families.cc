// The families of curves.
#include <algorithm>
#include <cmath>
#include <vector>

#include "curves.h"

namespace csnake::search_bench {
namespace {

double Any(Dice& dice, double least, double most) {
  constexpr size_t kSteps = 1 << 20;
  return least + ((most - least) * static_cast<double>(dice.Below(kSteps)) / kSteps);
}

Curve Line(double from, double to, double length_s) {
  return [=](double at) { return std::lerp(from, to, std::min(1.0, at / length_s)); };
}

Curve Exponential(double tau_s, double limit = 1) {
  return [=](double at) { return limit * (1 - std::exp(-at / tau_s)); };
}

Curve Dip(double begin_s, double length_s, double low = 0) {
  return [=](double at) { return at >= begin_s && at < begin_s + length_s ? low : 1; };
}

Curve Repeated(Curve round, double period_s) {
  return [=, round = std::move(round)](double at) { return round(std::fmod(at, period_s)); };
}

// The dice are thrown in statements of their own, because the order of arguments differs between compilers.
Curve Dips(Dice& dice, double least_up_s, double most_up_s, double least_s, double most_s, double low = 0) {
  const double up_s = Any(dice, least_up_s, most_up_s), down_s = Any(dice, least_s, most_s);
  return Repeated(Dip(up_s, down_s, low), up_s + down_s);
}

Curve Checkpoints(Dice& dice) { return Dips(dice, 20, 80, 2, 6); }
Curve Noise(Dice& dice) { return Constant(Any(dice, 0.6, 0.9)); }

Curve CatchUp(Dice& dice, double least_s, double most_s) {
  const double lag = Any(dice, 30, 250);
  return Line(lag, 0, Any(dice, least_s, most_s));
}

Curve Resync(Dice& dice, double least_s, double most_s) {
  const double lag = Any(dice, 60, 200), period_s = Any(dice, least_s, most_s);
  return Repeated(Line(lag, lag / 3, period_s), period_s);
}

Curve Plateau(Dice& dice, double least_tau_s, double most_tau_s) {
  const double tau_s = Any(dice, least_tau_s, most_tau_s);
  return Exponential(tau_s, Any(dice, 0.4, 0.75));
}

Curve Aftershock(Dice& dice) {
  const double begin_s = Any(dice, 10, 70);
  return Dip(begin_s, Any(dice, 5, 25));
}

Curve Steps(double each_s) {
  return [=](double at) { return std::min(1.0, std::floor(1 + (at / each_s)) / 5); };
}

}  // namespace

std::span<const Family> Families() {
  using enum Answer;
  // NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): it loses track of the closure that a std::function owns.
  static const std::vector<Family> kFamilies = {
      {"at-once", kPass, [](Dice&) { return Shape(); }},
      {"noisy", kPass, [](Dice& d) { return Shape{.usual = Noise(d)}; }},
      {"late-start", kPass, [](Dice& d) { return Shape{.after = Dip(0, Any(d, 10, 100))}; }},
      {"linear-warm-up", kPass, [](Dice& d) { return Shape{.after = Line(0, 1, Any(d, 30, 450))}; }},
      {"exponential-warm-up", kPass, [](Dice& d) { return Shape{.after = Exponential(Any(d, 10, 90))}; }},
      {"stepwise-warm-up", kPass, [](Dice& d) { return Shape{.after = Steps(Any(d, 20, 120))}; }},
      {"noisy-warm-up", kPass, [](Dice& d) { return Shape{Noise(d), Line(0, 1, Any(d, 30, 450))}; }},
      {"very-slow-warm-up", kPass, [](Dice& d) { return Shape{.after = Line(0, 1, Any(d, 700, 1500))}; }},
      {"one-aftershock", kPass, [](Dice& d) { return Shape{.after = Aftershock(d)}; }},
      {"checkpoints", kPass, [](Dice& d) { return Shape{.usual = Checkpoints(d)}; }},
      {"checkpoints-warm-up", kPass, [](Dice& d) { return Shape{Checkpoints(d), Line(0, 1, Any(d, 30, 300))}; }},
      {"ageing", kPass, [](Dice& d) { return Shape{.usual = Line(1, Any(d, 0.85, 0.93), 40)}; }},
      {"catch-up", kPass, [](Dice& d) { return Shape{.lag = CatchUp(d, 20, 420)}; }},
      {"very-slow-catch-up", kPass, [](Dice& d) { return Shape{.lag = CatchUp(d, 900, 2000)}; }},
      {"steady-work", kPass, [](Dice&) { return Shape{.logs_work = true}; }},
      {"backlog-at-start", kPass, [](Dice& d) { return Shape{.backlog_s = Any(d, 4, 20)}; }},
      {"dead", kFail, [](Dice&) { return Shape{.after = Constant(0)}; }},
      {"partial", kFail, [](Dice& d) { return Shape{.after = Constant(Any(d, 0.3, 0.85))}; }},
      {"noisy-partial", kFail, [](Dice& d) { return Shape{Noise(d), Constant(Any(d, 0.3, 0.75))}; }},
      {"checkpoints-partial", kFail, [](Dice& d) { return Shape{Checkpoints(d), Constant(Any(d, 0.3, 0.8))}; }},
      {"plateau", kFail, [](Dice& d) { return Shape{.after = Plateau(d, 10, 60)}; }},
      {"slow-plateau", kFail, [](Dice& d) { return Shape{.after = Plateau(d, 60, 150)}; }},
      {"flapping", kFail, [](Dice& d) { return Shape{.after = Dips(d, 8, 50, 8, 50)}; }},
      {"shallow-flapping", kFail, [](Dice& d) { return Shape{.after = Dips(d, 8, 50, 8, 50, 0.6)}; }},
      {"checkpoints-flapping", kFail, [](Dice& d) { return Shape{Checkpoints(d), Dips(d, 8, 40, 15, 50)}; }},
      {"late-collapse", kFail, [](Dice& d) { return Shape{.after = Dip(Any(d, 10, 55), INFINITY)}; }},
      {"decay", kFail, [](Dice& d) { return Shape{.after = Line(1, 0, Any(d, 100, 400))}; }},
      {"endless-resync", kFail, [](Dice& d) { return Shape{.lag = Resync(d, 30, 120)}; }},
      {"long-resync", kFail, [](Dice& d) { return Shape{.lag = Resync(d, 120, 280)}; }},
      {"growing-lag", kFail, [](Dice& d) { return Shape{.lag = Line(0, 1000, Any(d, 2000, 40'000))}; }},
      {"crash", kFail, [](Dice& d) { return Shape{.ends_after_s = Any(d, 1, 50)}; }},
      {"crash-loop", kFail, [](Dice& d) { return Shape{.ends_after_s = Any(d, 5, 50), .restarts_itself = true}; }},
      {"fails-by-itself", kNone, [](Dice& d) { return Shape{.mean_life_s = Any(d, 30, 90)}; }},
      {"seldom-fails-by-itself", kNone, [](Dice& d) { return Shape{.mean_life_s = Any(d, 100, 1500)}; }},
  };
  // NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)
  return kFamilies;
}

std::span<const Family> RareFamilies() {
  using enum Answer;
  const auto rare = [](const Shape& always, bool needs_scale) {
    return [=](Dice& dice) {
      Shape shape = always;
      shape.one_in = 3;
      if (needs_scale) shape.struck_from_scale = Any(dice, 2, 20);
      return shape;
    };
  };
  // NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): as above.
  static const Shape kDead{.after = Constant(0)}, kHang{.after = Constant(0), .falls_silent = true},
      kCrash{.ends_after_s = 3};
  static const std::vector<Family> kFamilies = {
      {"rare-outage", kFail, rare(kDead, false)},       {"rare-hang", kFail, rare(kHang, false)},
      {"rare-crash", kFail, rare(kCrash, false)},       {"rare-outage-stressed", kFail, rare(kDead, true)},
      {"rare-hang-stressed", kFail, rare(kHang, true)}, {"rare-crash-stressed", kFail, rare(kCrash, true)},
  };
  // NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)
  return kFamilies;
}

Shape DrawShape(const Family& family, uint64_t seed) {
  Dice dice(model::HashMix(model::Hash(family.name), seed));
  return family.draw(dice);
}

}  // namespace csnake::search_bench
