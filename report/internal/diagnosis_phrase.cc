#include "report/internal/diagnosis_phrase.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <utility>

#include "model/figures.h"
#include "model/trials/node.h"
#include "report/internal/phrase.h"

namespace csnake::report {
namespace {

constexpr size_t kLoggedColumns = 240;  // A time stamp and a logger's name come first, and leave the message its room.
constexpr size_t kSymbolColumns = 120;

std::string ByteCount(uint64_t bytes) { return model::FormatBytes(static_cast<double>(bytes)); }

// It stays in seconds, so that a reader can recognise the value of a timeout.
std::string AgeAfter(std::string_view words, int64_t age_ns) {
  return age_ns > 0 ? fmt::format(" {} {}", words, model::FormatCost(static_cast<double>(age_ns))) : "";
}

std::string PeerAfter(std::string_view preposition, const model::Step& step) {
  return step.peer.empty() ? "" : fmt::format(" {} {}", preposition, NodePhrase(step.peer));
}

std::string LifeOfConnection(const model::Step& step) {
  if (step.age_ns == 0 && step.sent + step.received == 0) return "";
  return fmt::format("{} ({} sent, {} received)", AgeAfter("after", step.age_ns), ByteCount(step.sent),
                     ByteCount(step.received));
}

std::string DataOf(uint64_t bytes) { return bytes > 0 ? ByteCount(bytes) : "data"; }

std::string BranchPhrase(const model::Step& step) {
  const size_t outcome = std::min(step.text.rfind(" is "), step.text.size());
  return fmt::format("finds that {}{}{}", Code(step.text.substr(0, outcome), kSymbolColumns),
                     Words(step.text.substr(outcome)),
                     step.stack.empty() ? "" : " in " + FramePhrase(step.stack.front()));
}

std::string OneOccurrence(const model::Step& step) {
  using enum model::StepKind;
  switch (step.kind) {
    case kLog:
      return "logs " + Code(step.text, kLoggedColumns);
    case kError:
      return "gets the error " + Code(step.text, kLoggedColumns) + PeerAfter("on a connection with", step);
    case kConnect:
      return "opens a connection" + PeerAfter("to", step);
    case kAccept:
      return "accepts a connection" + PeerAfter("from", step) + AgeAfter("that has waited", step.age_ns);
    case kClose:
      return (step.text == model::kUnanswered ? "gives up an unanswered connection" + PeerAfter("to", step)
                                              : "closes a connection" + PeerAfter("with", step)) +
             LifeOfConnection(step);
    case kClosed:
      return "finds that " + NodePhrase(step.peer, "the other end") + " has closed a connection" +
             LifeOfConnection(step);
    case kStart:
      return "starts a process" + (step.text.empty() ? "" : " of " + Code(step.text));
    case kExit:
      return "loses a process" + (step.text.empty() ? "" : " (" + Words(step.text) + ")") +
             AgeAfter("after", step.age_ns);
    case kSend:
      return "sends " + DataOf(step.sent) + PeerAfter("to", step);
    case kReceive:
      return "receives " + DataOf(step.received) + PeerAfter("from", step);
    case kBranch:
      return BranchPhrase(step);
  }
  std::unreachable();
}

std::string InstancesOf(int some, int all, std::string_view noun) {
  return fmt::format("{} of {}", some, model::Counted(static_cast<size_t>(all), noun));
}

}  // namespace

std::string NodePhrase(const std::string& node, std::string_view unknown) {
  if (node.empty()) return std::string(unknown);
  return node == model::kLoadNode ? node : Code(node);
}

std::string StepPhrase(const model::Step& step) {
  return OneOccurrence(step) + (step.times > 1 ? fmt::format(", {} times", step.times) : "");
}

std::string StepAsWritten(const model::Step& step) {
  if (step.kind != model::StepKind::kLog || step.lines.empty()) return StepPhrase(step);
  return StepPhrase({.text = step.lines.front(), .times = step.times});
}

std::string FramePhrase(const model::Frame& frame) {
  if (frame.function.empty()) return Code(fmt::format("{}+{:#x}", frame.module, frame.offset), kSymbolColumns);
  std::string place = frame.file.empty() ? frame.module : frame.file;
  if (!frame.file.empty() && frame.line > 0) place += fmt::format(":{}", frame.line);
  return Code(frame.function, kSymbolColumns) + (place.empty() ? "" : " (" + Words(place) + ")");
}

std::string ReasonPhrase(const model::NamedFunction& function) {
  using enum model::NamedFunction::Why;
  switch (function.why) {
    case kFails:
      return "is on the stack of the failing step";
    case kSampled:
      return fmt::format("has a thread{} in {}, against {} in a healthy instance",
                         function.call.empty() ? "" : " inside " + Code(function.call),
                         InstancesOf(function.samples, function.samples_of, "sample"), function.twin_samples);
    case kRetries:
      return "begins each round";
    case kMissing:
      return "makes the missing activity in a healthy instance";
  }
  std::unreachable();
}

std::string NamedPhrase(const model::NamedFunction& function) {
  return fmt::format("{}{} {}", FramePhrase(function.stack.front()),
                     function.node.empty() ? "" : " in " + NodePhrase(function.node), ReasonPhrase(function));
}

std::string_view TwinPhrase(model::Twin twin) {
  using enum model::Twin;
  switch (twin) {
    case kNone:
      return "";
    case kWithoutStress:
      return "in an instance that recovered once the stress was lifted";
    case kShorterTrigger:
      return "in an instance that recovered from a shorter trigger";
    case kCured:
      return "in an instance that recovered after a remedy";
    case kControl:
      return "in a healthy instance under load";
    case kFirstStart:
      return "in the first start of the system";
    case kHeldControl:
      return "in a run of the test without the event";
  }
  std::unreachable();
}

std::string MissingPhrase(const model::MissingActivity& missing) {
  const model::Step& step = missing.step;
  const bool is_traffic = step.kind == model::StepKind::kSend || step.kind == model::StepKind::kReceive;
  const std::string usual =
      is_traffic ? model::BytesASecond(missing.usual) : model::FormatRate(missing.usual) + " times a second";
  const std::string last = missing.last_ns ? fmt::format("; last seen {} {} the trigger began",
                                                         model::FormatSpan(std::abs(*missing.last_ns)),
                                                         *missing.last_ns < 0 ? "before" : "after")
                                           : "";
  // The figures of one healthy occurrence say nothing about its absence.
  return fmt::format("{} no longer {} (usually {}{})", NodePhrase(step.node),
                     StepPhrase({.kind = step.kind, .peer = step.peer, .text = step.text, .stack = step.stack}), usual,
                     last);
}

std::string QueuePhrase(const model::Queue& queue) {
  using enum model::Queue::Kind;
  const std::string node = NodePhrase(queue.node);
  const std::string what = queue.kind == kBacklog       ? "the connections that " + node + " has not accepted"
                           : queue.kind == kUnread      ? "the bytes that " + node + " has not read"
                           : queue.kind == kConnections ? "the connections that " + node + " holds open"
                                                        : "the signal " + Code(queue.name);
  const std::string first = model::Figure(queue.first), last = model::Figure(queue.last);
  return fmt::format("{} {} during the outage (usually {})", what,
                     first == last ? "stood at " + last : fmt::format("went from {} to {}", first, last),
                     model::Figure(queue.usual));
}

std::string WastePhrase(const model::Diagnosis& diagnosis) {
  if (diagnosis.wasted == 0) return "";
  return fmt::format("{} worked on {} after their client had given up", NodePhrase(diagnosis.node),
                     InstancesOf(diagnosis.wasted, diagnosis.wasted_of, "connection"));
}

std::string RemedyPhrase(const model::Remedy& remedy) {
  using enum model::RemedyKind;
  switch (remedy.kind) {
    case kPauseLoad:
      return "pausing the load for " + model::FormatSpan(remedy.length_ns);
    case kReset:
      return fmt::format("resetting the connections from {} to {}", NodePhrase(remedy.node), NodePhrase(remedy.peer));
    case kRestartLoad:
      return "restarting the load";
    case kStopLoad:
      return "ending the load and starting it anew after " + model::FormatSpan(remedy.length_ns);
    case kRestart:
      return "restarting " + NodePhrase(remedy.node) + " with its data";
    case kEmpty:
      return "restarting " + NodePhrase(remedy.node) + " with empty data";
  }
  std::unreachable();
}

std::string ResultPhrase(const model::Remedy& remedy) {
  if (remedy.of == 0) return "not tried" + (remedy.not_tried.empty() ? "" : ": " + Words(remedy.not_tried));
  const std::string counts = InstancesOf(remedy.recovered, remedy.of, "instance") + " recovered";
  const int64_t time_ns = remedy.recovered > 0 ? remedy.back_ns : remedy.watched_ns;
  return time_ns > 0 ? counts + " within " + model::FormatSpan(time_ns) : counts;
}

std::string StayedDownPhrase(const model::StayedDown& count, std::string_view noun) {
  return InstancesOf(count.down, count.of, noun) + " stayed down" +
         (count.down > 0 && count.watched_ns > 0 ? " for " + model::FormatSpan(count.watched_ns) : "");
}

}  // namespace csnake::report
