// report/explorer/api/frames.h — the source behind the stack frames of diagnoses. Private to report/explorer/api/.
//
// No path ever comes from the page. So a frame's place gets an id, and is asked for like a site.
#pragma once

#include <optional>

#include "model/code/site.h"
#include "model/findings/cycle.h"
#include "report/explorer/api/source_files.h"
#include "report/explorer/api/values.h"

namespace csnake::explorer {

// Adds "FILE:LINE" -> source to `sources`, for each frame whose file SourceFiles may show. `diagnosis` may be null.
void AddFrameSources(Value& sources, SourceFiles& files, const model::Diagnosis* diagnosis);

// The place of a frame, by the `site` of its source. Absent: no diagnosis of these findings has it.
std::optional<model::Site> FindFrame(const model::Findings& findings, model::SiteId id);

}  // namespace csnake::explorer
