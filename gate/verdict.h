// gate/verdict.h — may this build pass?
//
//   baseline + triage + stories + what was tried => Judge() => Judgement
//     => what would fail the build is made to happen again (campaign/, called by cli/) =>
//       Conclude() => one sentence, one exit code
//
// A build fails for a new story that soak trials confirmed and that happened again just now. Nothing else fails it:
// flaky tests are left out, a busy machine does not make an outage twice, moved and renamed code keeps its findings.
// gate.fail_on can ask for more. Pure.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "gate/baseline.h"
#include "gate/compare.h"
#include "gate/triage.h"
#include "report/judged.h"

namespace csnake::gate {

// Whether it was possible to make a finding happen once more.
enum class Again { kNotTried, kHappened, kDidNot, kCannot };

struct Finding {
  Story story = {};  // As it is now; of what is gone, as the baseline has it.
  Status status = Status::kNew;
  std::optional<size_t> now = {};         // Index into the stories of now.
  std::optional<Decision> decision = {};  // From the triage, also one that expired.
  bool expired = false;
  bool fatal = false;  // It fails the build, unless it does not happen again.
  Again again = Again::kNotTried;
  std::string note = {};  // What came of that; how its margin shrank; why it was not checked.
};

struct Judgement {
  std::vector<Finding> findings = {};   // New ones first, then known, fixed, not checked.
  std::vector<std::string> notes = {};  // About recovery times, and decisions that nothing needs.
  // Triggers after which a system stayed down, and of which no finding tells: damage, or a cascade that is not confirmed
  // yet. They fail no build, but the verdict names them: telling the two apart can go wrong.
  std::vector<Margin> stayed_down = {};
};

// What is known from before. Nothing of it need exist.
struct Known {
  Baseline baseline = {};
  std::vector<Decision> decisions = {};
};

struct Rules {
  std::vector<std::string> fail_on = {"new-confirmed"};  // "new-" and a verdict.
  std::string today = {};                                // "2027-01-31".
};

// For reports: what they show beside each finding, by its id.
std::map<std::string, report::Judged> JudgedOf(const Judgement& judgement);

Judgement Judge(const Known& known, std::span<const Story> stories, const Tried& tried, const Rules& rules);

enum class Ending { kPass, kFail, kInconclusive };

// After `again` of the fatal findings was filled in.
Ending Conclude(const Judgement& judgement);

// All that a build log should tell, but the last line.
std::string ToText(const Judgement& judgement);
// The last line: the verdict in words. `pictures`: where drawings of findings are, as
// "DIR/ID.svg"; empty: there are none.
std::string Sentence(const Judgement& judgement, const std::string& pictures);
// "1 new, 3 known, 1 fixed"; "no finding".
std::string Counts(const Judgement& judgement);
std::string ToJson(const Judgement& judgement);

}  // namespace csnake::gate
