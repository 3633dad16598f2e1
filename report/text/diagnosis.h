// report/text/diagnosis.h — a diagnosis in words, which the terminal, the reports and the explorer lay out. Pure.
//
//   model::Confirmation or Damage => Diagnosed => a terminal, Markdown, HTML, SARIF, JSON
//
// Every text is a phrase on one line, in which `backquotes` mark code. Only a statement with counts of instances is
// marked as shown by an experiment.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "model/code/site.h"
#include "model/findings/cycle.h"
#include "model/trials/diagnosis.h"
#include "report/text/brief.h"

namespace csnake::report {

struct Diagnosed {
  struct Statement {
    std::string text = {};
    bool is_experiment = false;  // Otherwise it was observed.
    bool is_in_brief = false;    // A text that begins with the brief need not repeat it.
  };
  // A row without a time stands for steps that are left out.
  struct Row {
    std::string time = {};  // "+60.012 s"
    std::string node = {};
    std::string words = {};
    std::string mark = {};  // "departs here", "fails here", both, or empty.
  };
  struct Round {
    std::string title = {};
    std::vector<Row> rows = {};
  };
  struct List {
    std::string title = {};
    std::vector<std::string> items = {};
  };

  const model::Diagnosis* diagnosis = nullptr;  // It belongs to the finding. Null: there is only the brief.
  Brief brief = {};
  std::vector<Statement> statements = {};

  // The failing round, then the healthy one from where they part. Unless `whole`, a long round loses the steps that lie
  // furthest from its marks.
  std::vector<Round> Rounds(bool whole) const;
  // What follows the rounds: observations, functions, experiments, remedies and limits. None is empty.
  std::vector<List> Lists() const;
};

Diagnosed DiagnosedOf(const model::Catalogue& catalogue, const model::Confirmation& outage);
Diagnosed DiagnosedOf(const model::Catalogue& catalogue, const model::Damage& damage);

// In Diagnosis::healthy: the first step after the last one that both rounds take before the failing round departs.
size_t HealthyFrom(const model::Diagnosis& diagnosis);
// "departs here", "fails here", both or nothing, for a place in Diagnosis::failing.
std::string MarkOf(const model::Diagnosis& diagnosis, size_t step);
// The frames of steps and functions that have a file and a line: of one diagnosis, which may be null, or of all.
std::vector<const model::Frame*> FramesWithSource(const model::Diagnosis* diagnosis);
std::vector<const model::Frame*> FramesWithSource(const model::Findings& findings);
// A frame's file and line, for what reads the source around a site.
model::Site SiteAt(const model::Frame& frame);

// All of it for a terminal, each line behind `indent`.
std::string TerminalText(const Diagnosed& diagnosed, bool whole = false, const std::string& indent = "");

}  // namespace csnake::report
