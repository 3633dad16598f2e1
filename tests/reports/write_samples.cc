// report_samples DIR: writes every report of every sample, for check.py to read.
#include <cstdio>
#include <filesystem>
#include <fstream>

#include "report/formats/drawing.h"
#include "report/formats/formats.h"
#include "report/formats/graph.h"
#include "report/formats/trace.h"
#include "tests/reports/samples.h"

namespace {

using namespace csnake;

model::Run RunOf(const report::Sample& sample) {
  model::Run run;
  run.workload = "Failover.SlowDisk";
  run.start_ns = 100'000'000;
  run.body_ns = 2'000'000'000;
  for (const auto& [id, site] : sample.catalogue.sites) {
    model::ObservationKey key;
    key.site = id;
    model::Observation& observation = run.observations[key];
    observation.timeline.window_ns = id.value % 2 == 0 ? 125'000'000 : 250'000'000;
    observation.timeline.counts.fill(static_cast<uint32_t>(id.value));
    if (run.fault) continue;
    run.fault = model::Fault{id, site.kind, 0};
    run.injection.fired = 5;
    run.injection.first_ns = 500'000'000;
    run.injection.last_ns = 900'000'000;
    run.injection.slept_ns = 100'000'000;
  }
  return run;
}

void Write(const std::filesystem::path& path, const std::string& text) {
  std::ofstream out(path, std::ios::binary);
  if (!(out << text).flush()) {
    std::fprintf(stderr, "cannot write %s\n", path.c_str());
    std::exit(1);
  }
}

}  // namespace

int main(int argc, char** argv) {
  if (argc != 2) {
    std::fprintf(stderr, "usage: report_samples DIR\n");
    return 2;
  }
  const std::filesystem::path folder = argv[1];
  std::filesystem::create_directories(folder);
  for (const auto& [name, sample] : report::AllSamples()) {
    const report::Subject subject = sample.subject();
    const auto path = [&](const std::string& kind) { return folder / (name + "." + kind); };
    for (const report::Format& format : report::Formats())
      Write(path(std::string(format.name)), format.render(subject));
    const auto edges = report::EdgesOfFindings(subject);
    Write(path("dot"), report::ToDot(subject, edges));
    Write(path("graphml"), report::ToGraphml(subject, edges));
    Write(path("csv"), report::ToCsv(subject, edges));
    Write(path("run-trace"), report::ToTrace(sample.catalogue, RunOf(sample)));
    for (const model::Confirmation& outage : sample.findings.confirmations)
      Write(path("trial-trace"), report::ToTrace(sample.catalogue, outage));
    if (const auto findings = report::FindingsOf(subject); !findings.empty())
      Write(path("svg"), report::ToSvg(subject, findings.front()));
  }
}
