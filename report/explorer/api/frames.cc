#include "report/explorer/api/frames.h"

#include <string>
#include <vector>

#include "model/ids.h"
#include "report/text/diagnosis.h"

namespace csnake::explorer {
namespace {

constexpr int kLinesAroundFrame = 8;

std::string KeyOfFrame(const model::Frame& frame) { return frame.file + ":" + std::to_string(frame.line); }

model::SiteId IdOfFrame(const model::Frame& frame) { return {model::Hash(KeyOfFrame(frame))}; }

}  // namespace

void AddFrameSources(Value& sources, SourceFiles& files, const model::Diagnosis* diagnosis) {
  for (const model::Frame* frame : report::FramesWithSource(diagnosis))
    if (const auto source = files.Around(report::SiteAt(*frame), kLinesAroundFrame)) {
      Value& json = sources[KeyOfFrame(*frame)] = SourceValue(*source);
      json["site"] = model::ToHex(IdOfFrame(*frame).value);
    }
}

std::optional<model::Site> FindFrame(const model::Findings& findings, model::SiteId id) {
  for (const model::Frame* frame : report::FramesWithSource(findings))
    if (IdOfFrame(*frame) == id) return report::SiteAt(*frame);
  return std::nullopt;
}

}  // namespace csnake::explorer
