// report: findings as files, for people, pipelines and other programs.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <map>
#include <vector>

#include "campaign/gating/run_gate.h"
#include "cli/command.h"
#include "cli/reports.h"
#include "cli/terminal/log.h"
#include "cli/terminal/output.h"
#include "report/formats/formats.h"

namespace csnake::cli {
namespace {

class ReportCommand final : public Command {
 public:
  const char* name() const override { return "report"; }
  const char* help() const override { return "Write the findings as HTML, SARIF, JUnit, Markdown or other files"; }
  const char* example() const override { return "csnake report --html --sarif=build/csnake.sarif"; }
  void AddFlags(CLI::App& app) override {
    app.add_option("FP", finding_, "Only this finding: its fingerprint, or a prefix of it");
    // A flag with a default value: `--html` and `--html=PATH` both work, and a path behind a space is the finding's.
    for (const report::Format& format : report::Formats())
      app.add_flag(fmt::format("--{}{{{}}}", format.name, format.file), paths_[format.name],
                   fmt::format("{} [=PATH; {}]", format.help, format.file == "-" ? "to stdout" : format.file));
  }

  // Ends with 0 whatever the verdict is: only the gate judges. The reports say the verdict.
  int Run(const Globals& globals) override {
    std::vector<WantedReport> wanted;
    for (const report::Format& format : report::Formats())
      if (const std::string& path = paths_[format.name]; !path.empty()) wanted.push_back({&format, path});
    const auto config = LoadConfig(globals);
    if (!config) return EndEarly(wanted, nullptr, config.error());
    if (wanted.empty()) wanted.push_back({report::FindFormat("html"), std::string(report::FindFormat("html")->file)});
    const auto assessment = campaign::RecallGate(*config, report::kWording, PrintToLog);
    if (!assessment) return EndEarly(wanted, &*config, assessment.error());
    auto subject = JudgedSubject(*config, *assessment, finding_);
    if (!subject) return Report(subject.error());
    subject->of_search = true;
    if (const auto good = WriteReports(wanted, *subject); !good) return Report(good.error());
    std::string written;
    for (const WantedReport& one : wanted)
      if (!IsStdout(one.path)) written += fmt::format("{}{}", written.empty() ? "" : ", ", one.path);
    if (gate::Conclude(assessment->judgement) == gate::Ending::kInconclusive)
      PrintToLog("csnake: " + report::Sentence(assessment->judgement, ""));
    if (written.empty()) return kPass;
    const std::string text =
        report::Counted(report::FindingsOf(*subject).size(), "finding") + " written to " + written + "\n";
    TakesStdout(wanted) ? PrintToLog(text) : Print(text);
    return kPass;
  }

 private:
  static int EndEarly(const std::vector<WantedReport>& wanted, const config::Config* config,
                      const model::Error& error) {
    if (const auto good = WriteReports(wanted, UnjudgedSubject(config, error.message)); !good) Report(good.error());
    return Report(error);
  }

  std::string finding_;
  std::map<std::string_view, std::string> paths_;  // By format; empty: not asked for.
};

}  // namespace

std::unique_ptr<Command> MakeReport() { return std::make_unique<ReportCommand>(); }

}  // namespace csnake::cli
