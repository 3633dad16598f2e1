#include "report/text/brief.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <initializer_list>
#include <ranges>

#include "model/runs/activity.h"
#include "model/trials/cause.h"
#include "model/trials/diagnosis.h"
#include "model/trials/held_test.h"
#include "model/trials/strike.h"
#include "report/internal/diagnosis_phrase.h"
#include "report/internal/outage_phrase.h"
#include "report/internal/phrase.h"
#include "report/text/account.h"
#include "report/text/condition.h"
#include "report/text/production.h"
#include "report/text/remedies.h"
#include "report/text/retry.h"
#include "report/text/timeline.h"

namespace csnake::report {
namespace {

using model::Catalogue;
using model::Confirmation;

// Each sentence that is not empty follows after a blank.
std::string Sentences(std::initializer_list<std::string> sentences) {
  std::string text;
  for (const std::string& sentence : sentences)
    if (!sentence.empty()) text += (text.empty() ? "" : " ") + sentence;
  return text;
}

std::string EffectClause(const Catalogue& catalogue, const Confirmation& outage) {
  if (outage.health && outage.health->after < outage.health->before / 2)
    return fmt::format("health falls from {} to {}, and stays there", FormatRate(outage.health->before),
                       FormatRate(outage.health->after));
  for (const model::Rate& rate : outage.failures)
    if (model::ActivityOf(rate.fault.site) == model::Activity::kSignal)
      return fmt::format("the signal {} stays out of its bounds",
                         Code(std::string(model::OwnerOf(catalogue, rate.fault.site).name)));
  if (HasUnsteadyHealth(outage)) return "health keeps collapsing and catching up";
  if (outage.health && !outage.health->back) return "a part of the health does not come back";
  if (model::IsOfStrike(outage.setup))
    return outage.is_metastable ? "the recovery starts over again and again" : "a server stays cut off from the others";
  return "work keeps failing, and is begun again";
}

std::string StressClause(const Catalogue& catalogue, const Confirmation& outage) {
  if (!outage.BeginsUnderStress()) return "";
  const std::string premise = ProductionPremise(catalogue, outage);
  return premise.empty() ? ", with " + PhraseOf(catalogue, outage.setup.condition) : ", when " + premise;
}

// What further trials have shown about the stress.
std::string StressSentence(const Confirmation& outage) {
  if (outage.outlasts_stress && outage.BeginsUnderStress())
    return "The stress only helped to start it: the system stayed down after the stress was lifted.";
  const model::SizeCheck size = outage.size.value_or(model::SizeCheck());
  if (size.Holds()) return "It holds at a larger size.";
  return size.Disappears() ? "It disappears at a larger size." : "";
}

std::string WatchSentence(int64_t watched_ns, const std::string& after) {
  if (watched_ns == 0) return "";
  return "CSnake observed this for " + FormatSpan(watched_ns) + (after.empty() ? "." : ", after " + after + ".");
}

std::string WatchSentence(const Confirmation& outage) {
  return WatchSentence(outage.watched_ns, TriggerOfLength(outage, outage.watched_after_ns, ""));
}

// A closed connection or an exit says little by itself. The log line next to it mostly gives the reason.
std::string NearestLogLine(const model::Diagnosis& diagnosis) {
  const model::Step* fails = diagnosis.FailingStep();
  if (fails == nullptr || fails->kind == model::StepKind::kLog) return "";
  const auto distance = [&](const model::Step& step) { return std::abs(&step - fails); };
  const model::Step* nearest = nullptr;
  for (const model::Step& step : diagnosis.failing)
    if (step.kind == model::StepKind::kLog && step.node == fails->node && !step.is_shared &&
        (nearest == nullptr || distance(step) < distance(*nearest)))
      nearest = &step;
  if (nearest == nullptr) return "";
  return fmt::format("{} that, it {}.", nearest < fails ? "Before" : "After", StepAsWritten(*nearest));
}

std::string FailingStepSentence(const model::Diagnosis& diagnosis, std::string_view lead) {
  const model::Step* step = diagnosis.FailingStep();
  if (step == nullptr) return "";
  return Sentences(
      {fmt::format("{} {} {}.", lead, NodePhrase(step->node), StepAsWritten(*step)), NearestLogLine(diagnosis)});
}

std::string RoundSentence(const model::Diagnosis& diagnosis) {
  const std::string period = FormatCost(static_cast<double>(diagnosis.period_ns));
  if (diagnosis.overlaps)
    return fmt::format("Many rounds run at once and fail{} (observed).",
                       diagnosis.period_ns > 0 ? ", and a new one begins every " + period : "");
  return fmt::format("A round repeats{} and fails (observed{}).", diagnosis.period_ns > 0 ? " every " + period : "",
                     diagnosis.rounds > 1 ? fmt::format(" {} times", diagnosis.rounds) : "");
}

std::string WaitPhrase(const model::Diagnosis& diagnosis) {
  if (diagnosis.waits_for.empty()) return " keeps waiting (observed).";
  const std::string peer = NodePhrase(diagnosis.waits_for);
  if (!diagnosis.is_half_open) return " keeps waiting, and gets nothing from " + peer + " (observed).";
  return " keeps a half-open connection to " + peer +
         ", and no timeout has ended it (observed). Linux ends such a connection after about 15 minutes of unanswered "
         "data, and an idle one only with keep-alive.";
}

std::string ShapeSentences(const model::Diagnosis& diagnosis) {
  const std::string node = Capital(NodePhrase(diagnosis.node));
  const std::string missing = diagnosis.missing.empty() ? "" : Capital(MissingPhrase(diagnosis.missing.front())) + ".";
  const std::string waste = Capital(WastePhrase(diagnosis));
  switch (diagnosis.shape) {
    case model::Shape::kUnknown:
      return "This is not known: the diagnosis saw no difference between the failed instance and a healthy one.";
    case model::Shape::kRepeats:
      return Sentences({RoundSentence(diagnosis), FailingStepSentence(diagnosis, "It fails when")});
    case model::Shape::kWaits:
      return Sentences({node + WaitPhrase(diagnosis), FailingStepSentence(diagnosis, "As its last step,"), missing});
    case model::Shape::kOverloaded:
      return Sentences({node + " is overloaded (observed).",
                        diagnosis.queue ? Capital(QueuePhrase(*diagnosis.queue)) + "." : "",
                        waste.empty() ? "" : waste + ".", FailingStepSentence(diagnosis, "A round fails when")});
    case model::Shape::kEnded:
      return Sentences({fmt::format("A process of {} has ended (observed).", NodePhrase(diagnosis.node)),
                        FailingStepSentence(diagnosis, "It fails when")});
  }
  std::unreachable();
}

std::string FirstFunctionSentence(const model::Diagnosis& diagnosis) {
  if (diagnosis.functions.empty() || diagnosis.functions.front().stack.empty()) return "";
  // The call tells a wait for a lock from a wait for a peer.
  const model::NamedFunction& first = diagnosis.functions.front();
  return "Look first at " + FramePhrase(first.stack.front()) +
         (first.call.empty() ? "." : ", where a thread was sampled inside " + Code(first.call) + ".");
}

// `by_ablation` is what ablations say about the cause, or empty.
Brief BriefFrom(std::string happened, const model::SoakSetup& setup, const model::Diagnosis* diagnosis,
                const std::string& by_ablation) {
  if (diagnosis == nullptr) {
    const std::string none = model::IsHeldTest(setup) ? "no diagnosis was made."
                                                      : "no diagnosis was made. `csnake soak --diagnose` makes one.";
    return {.happened = std::move(happened),
            .sustains = by_ablation.empty() ? "This is not known, because " + none : by_ablation,
            .ends = by_ablation.empty() ? "No remedy was tried." : "No remedy was tried, because " + none};
  }
  const std::string shape = HasShape(diagnosis) || by_ablation.empty() ? ShapeSentences(*diagnosis) : by_ablation;
  return {.happened = std::move(happened),
          .sustains = Sentences({shape, FirstFunctionSentence(*diagnosis)}),
          .ends = model::IsOfStrike(setup) ? "No remedy is tried in a test." : WhatEndsIt(*diagnosis)};
}

// The usual fix depends on whether the outage repeats one long recovery, or many small requests.
std::string FixOf(const Catalogue& catalogue, const Confirmation& outage) {
  const auto cause = model::CauseOf(outage);
  if (!cause) return "";
  const Condition check = ConditionOf(catalogue, *cause);
  const std::string_view verb =
      outage.prevented_by.empty() || outage.prevented_by.front().jointly ? "Begin with" : "Fix";
  const model::Rate* retry = RetryOf(catalogue, outage);
  if (outage.setup.condition.recovery_ns > 0 || model::IsHeldTest(outage.setup))
    return fmt::format("{} the {}: {}, or let the recovery resume where it stopped.{}", verb, check.Name(),
                       check.noun == "timeout" ? "restart its timer whenever the recovery makes progress"
                                               : "make sure that a slow recovery does not run into it",
                       retry == nullptr ? "" : " The work is repeated by " + RetryPhrase(catalogue, *retry) + ".");
  constexpr std::string_view kExamples = "for example with a retry budget, a backoff or a bounded queue";
  if (retry == nullptr)
    return fmt::format("{} the {}: limit the work that follows it, {}.", verb, check.Name(), kExamples);
  return fmt::format("{} {}, which repeats the work after the {}. Limit it, {}.", verb, RetryPhrase(catalogue, *retry),
                     check.Name(), kExamples);
}

}  // namespace

std::vector<std::pair<std::string_view, std::string>> Brief::Labelled() const {
  std::vector<std::pair<std::string_view, std::string>> all = {
      {"What happened", happened}, {"What keeps it going", sustains}, {"What ends it", ends}};
  if (!fix.empty()) all.emplace_back("What to change", fix);
  return all;
}

std::string Brief::Paragraph() const { return Sentences({happened, sustains, ends, fix}); }

Brief BriefOf(const Catalogue& catalogue, const Confirmation& outage) {
  const std::string happened = Sentences({fmt::format("After {}{}, {}.", TriggerPhrase(catalogue, outage.trigger, true),
                                                      StressClause(catalogue, outage), EffectClause(catalogue, outage)),
                                          StuckServer(catalogue, outage.unready, outage.stopped),
                                          StressSentence(outage), WatchSentence(outage)});
  Brief brief = BriefFrom(happened, outage.setup, outage.diagnosis.get(),
                          model::CauseOf(outage) ? TitleOf(catalogue, outage) + "." : "");
  brief.fix = FixOf(catalogue, outage);
  return brief;
}

Brief BriefOf(const Catalogue& catalogue, const model::Damage& damage) {
  std::string happened = Sentences({WordsOf(catalogue, damage) + ".", WatchSentence(damage.watched_ns, "")});
  const auto phrase = [&](const model::Trigger& trigger) {
    return TriggerPhrase(catalogue, trigger, true) + TriggerPlace(catalogue, trigger);
  };
  if (!damage.others.empty())
    happened += fmt::format(" The same failure follows {}.",
                            fmt::join(damage.others | std::views::transform(phrase), ", and "));
  Brief brief = BriefFrom(std::move(happened), damage.setup, damage.diagnosis.get(), "");
  if (!damage.prevented_by.empty())
    brief.fix = "Begin with " + ConditionOf(catalogue, damage.prevented_by.front().fault).Whole() + ".";
  return brief;
}

std::string EffectSentence(const Catalogue& catalogue, const Confirmation& outage) {
  return Sentences({Capital(EffectClause(catalogue, outage)) + ".", WatchSentence(outage)});
}

std::string TriggerSentence(const Catalogue& catalogue, const Confirmation& outage) {
  return Sentences(
      {"It follows " + TriggerPhrase(catalogue, outage.trigger, true) + StressClause(catalogue, outage) + ".",
       StressSentence(outage)});
}

bool HasShape(const model::Diagnosis* diagnosis) {
  return diagnosis != nullptr && diagnosis->shape != model::Shape::kUnknown;
}

bool TellsLog(const model::Diagnosis* diagnosis) {
  return diagnosis != nullptr && diagnosis->rounds > 0 &&
         std::ranges::contains(diagnosis->failing, model::StepKind::kLog, &model::Step::kind);
}

}  // namespace csnake::report
