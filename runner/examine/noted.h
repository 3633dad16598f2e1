// runner/examine/noted.h — a step as one process has noted it, before its peer and its connection are known.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>

#include "model/trials/diagnosis.h"

namespace csnake::runner {

// Most members are as in csnake_note (runner/intercept/trace/page.h).
struct Noted {
  model::StepKind kind = model::StepKind::kLog;
  int64_t at_ns = 0;
  std::string node = {};
  std::string text = {};     // Of a log: the line, or a part of it.
  std::string pattern = {};  // Of a whole line: its template.
  uint64_t file = 0;
  uint64_t sent = 0, received = 0;
  std::pair<uint32_t, uint32_t> server = {};  // The host and the port.
  uint32_t client = 0;
  int32_t process = 0;
  size_t stack = 0;  // A number of the tracer's; 0: it has none.
  int times = 1;
  // These are filled in last, and are as in model::Occurrence.
  std::string peer = {};
  uint64_t subject = 0;
  int64_t age_ns = 0;
};

}  // namespace csnake::runner
