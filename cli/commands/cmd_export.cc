// export: edges as a graph or table, a finding as a picture, a run or trial as a trace.
#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "campaign/analysis.h"
#include "cli/command.h"
#include "cli/files.h"
#include "report/formats/drawing.h"
#include "report/formats/graph.h"
#include "report/formats/trace.h"

namespace csnake::cli {
namespace {

using model::Code;
using model::Fail;
using model::Result;

class ExportCommand final : public Command {
 public:
  const char* name() const override { return "export"; }
  const char* help() const override {
    return "Export a finding as a picture (svg) or a timeline (trace, for Perfetto), or edges as dot, graphml or csv";
  }
  const char* example() const override { return "csnake export svg --cycle a3f1 > outage.svg"; }
  void AddFlags(CLI::App& app) override {
    app.add_option("FORMAT", format_, "What to write")
        ->required()
        ->check(CLI::IsMember({"dot", "graphml", "csv", "svg", "trace"}));
    app.add_option("--cycle", finding_,
                   "Only this finding (default: the first for svg and trace, else all); trace also takes FP/EDGE")
        ->type_name("FP");
    app.add_flag("--all", all_, "Every edge, also those outside any finding; for svg, one file for each finding");
    app.add_option("--output,-o", path_, "Write to this file instead of stdout; for `svg --all`, a folder")
        ->type_name("PATH");
  }

  int Run(const Globals& globals) override {
    const auto config = LoadConfig(globals);
    if (!config) return cli::Report(config.error());
    const auto analysis = campaign::AnalyzeStored(*config, {});
    if (!analysis) return cli::Report(analysis.error());
    const size_t slash = finding_.find('/');
    const auto subject = SubjectOf(*config, *analysis, finding_.substr(0, slash));
    if (!subject) return cli::Report(subject.error());
    const auto done = format_ == "svg" && all_
                          ? WritePictures(*subject)
                          : Write(*config, *subject, slash == std::string::npos ? "" : finding_.substr(slash + 1));
    return done ? kPass : cli::Report(done.error());
  }

 private:
  Result<void> Write(const config::Config& config, const report::Subject& subject, const std::string& edge) const {
    if (format_ == "trace" || format_ == "svg") {
      const auto findings = report::FindingsOf(subject);
      if (findings.empty())
        return Fail(Code::kNotFound, "there is no finding to show; `csnake cycles` lists what there is");
      if (format_ == "svg") return WriteTo(path_, report::ToSvg(subject, findings.front()));
      const auto trace = Trace(config, subject, findings.front(), edge);
      return trace ? WriteTo(path_, *trace) : std::unexpected(trace.error());
    }
    const std::vector<size_t> edges = all_ ? report::AllEdges(subject) : report::EdgesOfFindings(subject);
    if (format_ == "dot") return WriteTo(path_, report::ToDot(subject, edges));
    return WriteTo(path_, format_ == "csv" ? report::ToCsv(subject, edges) : report::ToGraphml(subject, edges));
  }

  // "DIR/ID.svg" for each finding.
  Result<void> WritePictures(const report::Subject& subject) const {
    if (path_ == "-")
      return Fail(Code::kInvalidArgument, "svg --all writes a file for each finding: name a folder with -o");
    for (const report::Finding& finding : report::FindingsOf(subject))
      if (const auto done = WriteTo(path_ + "/" + finding.cluster->id + ".svg", report::ToSvg(subject, finding)); !done)
        return done;
    return {};
  }

  // The soak trial of a confirmed finding; of an edge, the first run that injected its cause.
  static Result<std::string> Trace(const config::Config& config, const report::Subject& subject,
                                   const report::Finding& finding, const std::string& edge) {
    if (edge.empty() && finding.outage) return report::ToTrace(subject.catalogue, *finding.outage);
    const std::vector<size_t>& edges = finding.cycle->edges;
    const size_t number = edge.empty() ? 0
                          : edge.find_first_not_of("0123456789") == std::string::npos && edge.size() < 4
                              ? std::stoul(edge)
                              : edges.size();
    if (number >= edges.size())
      return Fail(Code::kNotFound, fmt::format("finding {} has {} edges, counted from 0: there is no `{}`",
                                               finding.cycle->fingerprint, edges.size(), edge));
    const model::Edge& hop = subject.findings.edges[edges[number]];
    if (model::IsStructural(hop.type))
      return Fail(Code::kNotFound,
                  fmt::format("edge {} follows from the code; no run belongs to it: name another", number));
    const auto campaign = store::Campaign::Open(config.root, store::OpenMode::kRead);
    if (!campaign) return std::unexpected(campaign.error());
    const auto run = (*campaign)->ReadRun(store::KeyOf(model::ExperimentOf(hop), 0));
    if (!run) return std::unexpected(run.error());
    if (!*run)
      return Fail(Code::kNotFound,
                  fmt::format("the run of edge {} is not stored any more; `csnake run` makes it again", number));
    return report::ToTrace(subject.catalogue, **run);
  }

  std::string format_, finding_, path_ = "-";
  bool all_ = false;
};

}  // namespace

std::unique_ptr<Command> MakeExport() { return std::make_unique<ExportCommand>(); }

}  // namespace csnake::cli
