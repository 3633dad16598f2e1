// report/text/subject.h — what a report is about, and its findings ready to be told.
//
//   catalogue + findings + what the gate says + source => FindingsOf() => formats.h, drawing.h
//
// Reports show the findings that matter: confirmed, conditional and plausible ones. How many others there are they say.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/code/site.h"
#include "model/findings/cycle.h"
#include "report/text/account.h"
#include "report/text/diagnosis.h"
#include "report/text/judged.h"
#include "report/text/verdict.h"

namespace csnake::report {

// Both references must outlive the subject and its findings.
struct Subject {
  const model::Catalogue& catalogue;
  const model::Findings& findings;
  std::string project = {};                   // project.name
  std::string campaign = {};                  // Identifies the runs behind the findings.
  std::map<std::string, Judged> judged = {};  // By Cluster::id. Empty: no gate has looked.
  // Text of files by their path, as in the catalogue. What is missing is not shown.
  std::map<std::string, std::string> sources = {};
  // Cluster::id of the one finding to tell, whatever its verdict; empty: all.
  std::string only = {};
  std::optional<GateResult> verdict = {};  // On the whole build. Absent: no gate has looked.
  std::string folder = {};                 // project.root as seen from the top of its repository; empty: it is the top.
  std::string config_file = "csnake.yml";  // Relative to project.root.
  bool of_search = false;                  // No gate has asked for it.
  Overruns overruns = {};

  // A search is seldom complete, so what a gate would still miss is not the first thing to say of it.
  bool LeadsWithVerdict() const {
    return !of_search || !verdict || verdict->ending != Ending::kInconclusive || findings.survival.empty();
  }
  // That no finding occurs is good news only if the build was checked.
  bool checked() const { return !verdict || (verdict->gaps.empty() && verdict->violations.empty()); }
};

// CI services look for a file from the top of the repository. `file` is relative to project.root, or absolute.
std::string FromTop(const Subject& subject, const std::string& file);

struct Finding {
  const model::Cluster* cluster = nullptr;
  const model::Cycle* cycle = nullptr;          // The best one. Without edges when no cycle explains the outage.
  const model::Confirmation* outage = nullptr;  // Null: no soak trial showed it.
  const Judged* judged = nullptr;               // Null: no gate has looked.
  // Phrases: `backquotes` mark code.
  std::string title = {};               // Account::headline, or "`EditLog::FlushLoop` may keep itself slow".
  std::string sentence = {};            // What happened in a soak trial, or what may happen.
  Account account = {};                 // Of `outage`.
  Diagnosed diagnosed = {};             // Of `outage`.
  std::vector<std::string> tests = {};  // Without an outage: what soak trials tried (tested.h).
  std::string anchor = {};              // Its id, with a number behind it where an earlier finding has the same.

  bool conditional() const { return outage != nullptr && outage->IsConditional(); }
  bool confirmed() const { return outage != nullptr && !conditional(); }
  std::string Text() const;        // The sentence, and the tests behind it.
  std::string Message() const;     // The same for a format that has no place for a title.
  std::string AfterBrief() const;  // The part of Text() that `diagnosed` does not say. It may be empty.
  // For programs that know only good and bad: it fails the build or, when no gate has looked, it is confirmed.
  bool fails() const { return judged ? judged->fails : confirmed(); }
};
std::vector<Finding> FindingsOf(const Subject& subject);

// Of the baseline, and not in this campaign's findings any more, sorted by id.
std::vector<std::pair<std::string, const Judged*>> GoneOf(const Subject& subject);

// Every fault that a report of these findings shows, each once.
std::vector<model::Fault> FaultsShown(const Subject& subject);

// The source files of those faults and of the frames of diagnoses, for Subject::sources: regular files below `root` alone,
// whatever the catalogue says.
std::map<std::string, std::string> ReadSources(const Subject& subject, const std::string& root);

struct Excerpt {
  int first_line = 1;
  std::vector<std::string> lines = {};  // Empty when the source is not at hand.
};
Excerpt ExcerptOf(const Subject& subject, const model::Site& site, int context);

}  // namespace csnake::report
