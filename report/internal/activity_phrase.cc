#include "report/internal/activity_phrase.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <set>
#include <string_view>
#include <utility>

#include "model/runs/activity.h"
#include "report/internal/outage_phrase.h"
#include "report/internal/phrase.h"
#include "report/text/condition.h"
#include "report/text/timeline.h"

namespace csnake::report {
namespace {

using model::Activity;

struct Wording {
  std::string_view name;
  std::string_view verb;
};

// The signs of an outage, by Activity from kConnect on.
constexpr std::array<Wording, 5> kSigns = {{{"new connections from", "connects"},
                                            {"new connections to", "accepts a connection"},
                                            {"new processes of", "starts a process"},
                                            {"the log lines of", "logs a line"},
                                            {"the signal", ""}}};

Activity KindOf(const model::Fault& fault) { return model::ActivityOf(fault.site).value_or(Activity::kConnect); }

Wording WordingOf(const model::Fault& fault) {
  if (const disturb::Stress* stress = disturb::StressOf(fault.site)) return {stress->words.name, stress->words.verb};
  return kSigns.at(std::to_underlying(KindOf(fault)) - std::to_underlying(Activity::kConnect));
}

// A server may have left csnake.yml since its trials.
std::string Owner(const model::Catalogue& catalogue, const model::Fault& fault) {
  if (disturb::IsOfAllServers(fault.site)) return "every server";
  const std::string_view name = model::OwnerOf(catalogue, fault.site).name;
  return name.empty() ? "a former server" : Code(name);
}

using model::BytesASecond;

}  // namespace

bool IsBandwidth(const model::Fault& fault) {
  const disturb::Stress* stress = disturb::StressOf(fault.site);
  return stress != nullptr && stress->unit == disturb::Stress::Unit::kSpeed;
}

std::string_view ActivityWords(model::SiteId site) { return WordingOf({.site = site}).name; }

std::string ActivityName(const model::Catalogue& catalogue, const model::Fault& fault) {
  return fmt::format("{} {}", WordingOf(fault).name, Owner(catalogue, fault));
}

std::string ActivityCost(const model::Catalogue& catalogue, const model::Fault& fault, double cost_ns) {
  const disturb::Stress& stress = *disturb::StressOf(fault.site);
  return fmt::format(fmt::runtime(stress.words.premise), Owner(catalogue, fault), FormatStress(stress, cost_ns));
}

std::string ActivityRate(const model::Catalogue& catalogue, const model::Rate& rate) {
  const model::Fault& fault = rate.fault;
  if (KindOf(fault) == Activity::kSignal)
    return fmt::format("{} {} for {} of the time", ActivityName(catalogue, fault),
                       Words(model::OwnerOf(catalogue, fault.site).detail),
                       FormatShare(std::min(1.0, rate.per_second * model::kSignalTickNs / 1e9)));
  const std::string owner = disturb::IsOfAllServers(fault.site) ? "the busiest server" : Owner(catalogue, fault);
  if (KindOf(fault) == Activity::kProcessor)
    return fmt::format("{} uses {} of a CPU ({} before)", owner,
                       FormatShare(rate.per_second * model::kProcessorTickNs / 1e9),
                       FormatShare(rate.usual * model::kProcessorTickNs / 1e9));
  if (KindOf(fault) == Activity::kMemory)
    return fmt::format("{} holds {} of memory ({} before)", owner,
                       model::FormatBytes(rate.per_second * model::kActivityBytes),
                       model::FormatBytes(rate.usual * model::kActivityBytes));
  const std::string figures =
      IsBandwidth(fault) ? fmt::format("{} ({} before)", BytesASecond(rate.per_second * model::kActivityBytes),
                                       rate.usual > 0 ? BytesASecond(rate.usual * model::kActivityBytes) : "none")
                         : HowOften(rate);
  return fmt::format("{} {} {}", owner, WordingOf(fault).verb, figures);
}

// The wrappers cannot instrument what such a program runs.
static bool IsInterpreter(std::string_view program) {
  constexpr std::array<std::string_view, 9> kNames = {"python", "pypy", "java", "node",  "ruby",
                                                      "perl",   "php",  "erl",  "dotnet"};
  return std::ranges::count(kNames, program.substr(0, program.find_first_of("0123456789"))) > 0;
}

// Of a server with hooks only the slowed activity persists, beside its loops.
std::string RebuildAdvice(const model::Catalogue& catalogue, const model::Confirmation& outage) {
  const bool has_code = !std::ranges::all_of(outage.persists, model::IsActivity);
  std::set<std::string> programs;
  for (const model::Fault& fault : outage.persists)
    if (const auto [server, program] = model::OwnerOf(catalogue, fault.site);
        model::IsActivity(fault) && KindOf(fault) != Activity::kSignal && !server.empty() &&
        server != model::kAllServers && !IsInterpreter(program) &&
        (!has_code || fault != outage.setup.condition.slowed))
      programs.insert(program.empty() || program == "sh" || program == "bash" || program == "env"
                          ? "the program of " + Code(server)
                          : Code(program));
  if (programs.empty()) return "";
  return fmt::format("To learn the line to fix in C or C++ code, rebuild {} with the wrappers: {}.",
                     fmt::join(programs, " and "), Code("csnake build -- CMD"));
}

}  // namespace csnake::report
