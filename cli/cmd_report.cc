// report: findings as files, for people, pipelines and other programs.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <fstream>
#include <map>

#include "campaign/analysis.h"
#include "cli/command.h"
#include "cli/files.h"
#include "cli/output.h"
#include "report/formats.h"

namespace csnake::cli {
namespace {

class ReportCommand final : public Command {
 public:
  const char* name() const override { return "report"; }
  const char* help() const override { return "Findings as files: a page to read, SARIF, JUnit, Markdown and others"; }
  const char* example() const override { return "csnake report --html --sarif=build/csnake.sarif"; }
  void AddFlags(CLI::App& app) override {
    app.add_option("FP", finding_, "Only this finding: its fingerprint or a beginning of it");
    // A flag with a default value: `--html` and `--html=PATH` both work, and a path behind a space is the finding's.
    for (const report::Format& format : report::Formats())
      app.add_flag(fmt::format("--{}{{{}}}", format.name, format.file), paths_[format.name],
                   fmt::format("{} [=PATH; {}]", format.help, format.file == "-" ? "to stdout" : format.file));
  }

  int Run(const Globals& globals) override {
    const auto config = LoadConfig(globals);
    if (!config) return Report(config.error());
    const auto analysis = campaign::AnalyzeStored(*config, {});
    if (!analysis) return Report(analysis.error());
    auto subject = SubjectOf(*config, *analysis, finding_);
    if (!subject) return Report(subject.error());
    bool chosen = false;
    for (const auto& [format, path] : paths_) chosen = chosen || !path.empty();
    if (!chosen) paths_["html"] = report::FindFormat("html")->file;
    std::string written;
    for (const report::Format& format : report::Formats()) {
      const std::string& path = paths_[format.name];
      if (path.empty()) continue;
      const auto good = WriteTo(path, format.render(*subject));
      if (!good) return Report(good.error());
      if (!IsStdout(path)) written += fmt::format("{}{}", written.empty() ? "" : ", ", path);
    }
    if (!written.empty())
      Print(fmt::format("{} finding{} written to {}\n", report::FindingsOf(*subject).size(),
                        report::FindingsOf(*subject).size() == 1 ? "" : "s", written));
    return kPass;
  }

 private:
  std::string finding_;
  std::map<std::string_view, std::string> paths_;  // By format; empty: not asked for.
};

}  // namespace

std::unique_ptr<Command> MakeReport() { return std::make_unique<ReportCommand>(); }

}  // namespace csnake::cli
