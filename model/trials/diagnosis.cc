#include "model/trials/diagnosis.h"

#include <initializer_list>
#include <utility>

namespace csnake::model {
namespace {

// `names` are those of the numbers from `first` on.
std::string_view NameAt(auto value, size_t first, std::initializer_list<std::string_view> names) {
  const size_t number = std::to_underlying(value);
  return number >= first && number - first < names.size() ? names.begin()[number - first] : "";
}

}  // namespace

std::string_view ToName(StepKind kind) {
  return NameAt(kind, 1,
                {"log", "error", "connect", "accept", "close", "closed", "start", "exit", "send", "receive", "branch"});
}

std::string_view ToName(Shape shape) {
  return NameAt(shape, 0, {"unknown", "repeats", "waits", "overloaded", "ended"});
}

std::string_view ToName(Twin twin) {
  return NameAt(twin, 0,
                {"none", "without_stress", "shorter_trigger", "cured", "control", "first_start", "held_control"});
}

std::string_view ToName(Queue::Kind kind) { return NameAt(kind, 1, {"backlog", "unread", "connections", "signal"}); }

std::string_view ToName(NamedFunction::Why why) { return NameAt(why, 1, {"fails", "sampled", "retries", "missing"}); }

std::string_view ToName(RemedyKind kind) {
  return NameAt(kind, 1, {"pause_load", "reset", "restart_load", "stop_load", "restart", "empty"});
}

}  // namespace csnake::model
