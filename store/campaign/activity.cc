#include "store/campaign/activity.h"

#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <fstream>

#include "schema.pb.h"
#include "store/campaign/campaign.h"
#include "store/campaign/folder.h"
#include "store/campaign/internal/convert_fault.h"

namespace csnake::store {
namespace {

std::string PathOf(const std::string& project_root) { return Campaign::PathOf(project_root) + ".now"; }

int64_t NowMs() {
  return std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::system_clock::now().time_since_epoch())
      .count();
}

}  // namespace

model::Result<void> Tell(const std::string& project_root, const Activity& activity) {
  schema::Activity out;
  out.set_process(getpid());
  out.set_phase(activity.phase);
  out.set_done(activity.done);
  out.set_total(activity.total);
  out.set_told_ms(NowMs());
  out.set_elapsed_ms(activity.elapsed_ms);
  out.set_remaining_ms(activity.remaining_ms);
  out.set_place(activity.place);
  if (activity.fault) Put(*activity.fault, *out.mutable_fault());
  out.set_event(activity.event);
  const std::string path = PathOf(project_root), unfinished = path + ".new";
  std::ofstream file(unfinished, std::ios::binary | std::ios::trunc);
  const bool written = out.SerializeToOstream(&file) && file.flush();
  if (written && std::rename(unfinished.c_str(), path.c_str()) == 0) return {};
  return model::Fail(model::Code::kUnavailable, "cannot write " + path + "; check permissions and free space");
}

std::optional<Activity> ReadActivity(const std::string& project_root) {
  const std::string writer = WriterOf(project_root);
  std::ifstream file(PathOf(project_root), std::ios::binary);
  schema::Activity stored;
  if (writer.empty() || !file || !stored.ParseFromIstream(&file) || std::to_string(stored.process()) != writer)
    return std::nullopt;
  const int64_t since_ms = std::max<int64_t>(0, NowMs() - stored.told_ms());
  Activity activity{
      .phase = stored.phase(),
      .done = stored.done(),
      .total = stored.total(),
      .elapsed_ms = stored.elapsed_ms() + since_ms,
      .remaining_ms = stored.remaining_ms() > 0 ? std::max<int64_t>(1, stored.remaining_ms() - since_ms) : 0,
      .place = stored.place(),
      .event = stored.event()};
  if (model::Fault fault; stored.has_fault() && Take(stored.fault(), fault)) activity.fault = fault;
  return activity;
}

}  // namespace csnake::store
