#include "soak/diagnose/functions.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <initializer_list>
#include <ranges>
#include <set>
#include <string_view>
#include <tuple>

namespace csnake::soak {
namespace {

using model::Frame;
using model::NamedFunction;
using model::Stack;
using model::Step;
using model::StepKind;
using Why = NamedFunction::Why;

constexpr size_t kWrapperDepth = 8, kNearFrames = 3, kShown = 6, kFramesShown = 12;
constexpr size_t kSharedByLines = 3;

// The words of its last part, in lower case: "Log_event::readLogEvent" has read, log and event.
std::vector<std::string> WordsOf(std::string_view function) {
  function = function.substr(0, function.find('<'));
  if (const size_t last = function.find_last_of(":."); last != std::string_view::npos) function.remove_prefix(last + 1);
  std::vector<std::string> words(1);
  for (size_t at = 0; at < function.size(); ++at) {
    const auto letter = static_cast<unsigned char>(function[at]);
    const bool begins = at > 0 && std::isupper(letter) && std::islower(static_cast<unsigned char>(function[at - 1]));
    if (begins || !std::isalpha(letter)) words.emplace_back();
    if (std::isalpha(letter)) words.back() += static_cast<char>(std::tolower(letter));
  }
  return words;
}

bool HasWord(const Frame& frame, std::initializer_list<std::string_view> wanted) {
  return std::ranges::any_of(WordsOf(frame.function),
                             [&](const std::string& word) { return std::ranges::contains(wanted, word); });
}

// Whether its name says that it only carries out such a step for its caller.
bool IsWrapperOf(StepKind kind, const Frame& frame) {
  if (frame.module.starts_with("libssl") || frame.module.starts_with("libcrypto") ||
      frame.module.starts_with("libgnutls"))
    return true;
  if (kind == StepKind::kLog)
    return HasWord(frame, {"log", "vlog", "logger", "print", "printf", "vprintf", "fprintf", "vfprintf", "syslog",
                           "logf", "debugf", "infof", "noticef", "warnf", "warningf", "errorf", "fatalf"});
  if (kind == StepKind::kClose || kind == StepKind::kClosed)
    return frame.function.contains("::~") ||
           HasWord(frame, {"close", "shutdown", "free", "destroy", "delete", "unlink"});
  if (kind == StepKind::kConnect) return HasWord(frame, {"socket", "tcp", "net", "stream", "open"});
  return HasWord(frame, {"read", "write", "send", "recv", "poll", "wait", "sleep", "lock"});
}

// The calls that lead to many different lines of a node are its logger, whatever their names.
size_t LoggerDepth(const model::Trace& trace, const Step& line) {
  std::map<size_t, size_t> shared;  // By action.
  for (const model::Occurrence& one : trace.occurrences) {
    const model::Action& action = trace.ActionOf(one);
    const Stack& other = trace.stacks[one.stack];
    if (action.kind != StepKind::kLog || action.node != line.node || other == line.stack) continue;
    const auto depth = static_cast<size_t>(std::ranges::mismatch(line.stack, other).in1 - line.stack.begin());
    shared[one.action] = std::max(shared[one.action], depth);
  }
  auto depths = shared | std::views::values | std::ranges::to<std::vector>();
  std::ranges::sort(depths, std::greater());
  return depths.empty() ? 0 : std::min(depths[std::min(depths.size(), kSharedByLines) - 1], kWrapperDepth);
}

// Frames without a name may be wrappers too, so the run of wrappers goes on across them. All that a logger calls
// belongs to it, whatever its name.
size_t WrapperDepth(StepKind kind, const Stack& stack, size_t depth) {
  const size_t most = kind == StepKind::kLog ? kWrapperDepth : kWrapperDepth / 2;
  for (size_t at = depth; at + 1 < stack.size() && at < most; ++at) {
    if (IsWrapperOf(kind, stack[at]))
      depth = at + 1;
    else if (!stack[at].function.empty() && (kind != StepKind::kLog || at >= kNearFrames))
      break;
  }
  return depth;
}

Stack From(const Stack& stack, size_t depth) {
  return stack | std::views::drop(depth) | std::views::take(kFramesShown) | std::ranges::to<Stack>();
}

// A name far up the stack, as `main` of a stripped program, says nothing about the step.
std::vector<NamedFunction> OfStep(const model::Trace& trace, const Step& step, Why why) {
  const size_t depth = WrapperDepth(step.kind, step.stack, step.kind == StepKind::kLog ? LoggerDepth(trace, step) : 0);
  std::vector<NamedFunction> named;
  for (size_t at = depth; at < step.stack.size() && at < depth + kNearFrames; ++at)
    if (!step.stack[at].function.empty() && step.stack[at].function != "main")
      named.push_back({why, step.node, From(step.stack, at)});
  return named;
}

// For each function: the samples in which a thread of such a node is in it.
std::map<std::string, int> SamplesIn(const Observed& instance, const std::string& node, bool in_any_node) {
  std::map<std::string, int> counts;
  for (const model::InstanceSample& sample : instance.samples) {
    std::set<std::string> functions;
    for (const auto& [name, one] : sample.nodes)
      if (in_any_node ? WithoutNumber(name) == WithoutNumber(node) : name == node)
        for (const model::ThreadSample& thread : one.threads)
          for (const Frame& frame : thread.stack) functions.insert(frame.function);
    for (const std::string& function : functions) ++counts[function];
  }
  return counts;
}

// The innermost function that has at least a third more of the samples than in the twin, and is no wrapper. An
// overloaded node is busy in its twin too, so there any excess counts.
std::optional<NamedFunction> OfSamples(const Observed& failed, const Observed& twin, const std::string& node,
                                       bool is_overloaded) {
  std::map<std::string, int> own = SamplesIn(failed, node, false), usual = SamplesIn(twin, node, true);
  const auto all = static_cast<int>(failed.samples.size());
  std::optional<NamedFunction> best;
  if (twin.samples.size() != failed.samples.size()) return best;
  const auto has_node = [&](const model::InstanceSample& sample) { return sample.nodes.contains(node); };
  for (const model::InstanceSample& sample : failed.samples | std::views::filter(has_node))
    for (const model::ThreadSample& thread : sample.nodes.at(node).threads)
      for (size_t at = WrapperDepth(StepKind::kReceive, thread.stack, 0); at < thread.stack.size(); ++at) {
        const std::string& function = thread.stack[at].function;
        const int excess = own[function] - usual[function];
        if (function.empty() || (is_overloaded ? excess <= 0 || 2 * own[function] < all : 3 * excess < all)) continue;
        if (!best || excess > best->samples - best->twin_samples)
          best = {Why::kSampled, node, From(thread.stack, at), own[function], usual[function], all, thread.call};
        break;
      }
  return best;
}

}  // namespace

std::vector<NamedFunction> FunctionsOf(const Observed& failed, const Observed& twin,
                                       const model::Diagnosis& diagnosis) {
  std::vector<NamedFunction> sampled, failing, ending, retries, missing;
  std::vector<std::string> nodes = {diagnosis.node};
  for (const Step& step : diagnosis.failing) nodes.append_range(std::array{step.node, step.peer});
  if (!failed.samples.empty()) nodes.append_range(failed.samples.back().nodes | std::views::keys);
  std::set<std::string> seen;
  for (const std::string& node : nodes)
    if (auto one =
            seen.insert(node).second
                ? OfSamples(failed, twin, node, diagnosis.shape == model::Shape::kOverloaded && node == diagnosis.node)
                : std::nullopt)
      sampled.push_back(*std::move(one));
  if (const Step* step = diagnosis.FailingStep()) failing = OfStep(failed.trace, *step, Why::kFails);
  for (const Step& step : std::span(diagnosis.failing).first(diagnosis.rounds > 0 ? diagnosis.failing.size() : 0)) {
    if (ending.empty() && !step.is_shared && IsEnding(ActionOf(step))) ending = OfStep(failed.trace, step, Why::kFails);
    if (&step == &diagnosis.failing.front() && (step.kind == StepKind::kConnect || step.kind == StepKind::kStart))
      retries = OfStep(failed.trace, step, Why::kRetries);
  }
  for (const model::MissingActivity& one : diagnosis.missing)
    if (missing.empty() && diagnosis.shape == model::Shape::kWaits && one.step.node == diagnosis.node)
      missing = OfStep(twin.trace, one.step, Why::kMissing);

  std::vector<NamedFunction> named;
  // Each source gives its next function that is not named yet.
  const auto take = [&](const std::vector<NamedFunction>& source) {
    const auto next = std::ranges::find_if(source, [&](const NamedFunction& one) {
      return std::ranges::none_of(
          named, [&](auto& known) { return known.stack.front().function == one.stack.front().function; });
    });
    if (next != source.end() && named.size() < kShown) named.push_back(*next);
  };
  const bool is_round = diagnosis.shape == model::Shape::kRepeats || diagnosis.shape == model::Shape::kEnded;
  take(is_round ? failing : sampled);
  take(is_round ? sampled : failing);
  for (const auto* source : {&missing, &failing, &retries, &ending, &sampled}) take(*source);
  return named;
}

}  // namespace csnake::soak
