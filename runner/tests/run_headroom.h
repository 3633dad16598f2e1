// runner/tests/run_headroom.h — how near the timeouts and limits of one test run come to firing.
//
//   Start() => the processes fill store::LiveMargins => End() => model::Run::headroom
#pragma once

#include <map>
#include <memory>
#include <string>
#include <thread>
#include <tuple>
#include <vector>

#include "model/runs/run.h"
#include "store/spool/live_margins.h"

namespace csnake::runner {

class RunHeadroom {
 public:
  // `directory` is that of the spools. Errors: those of store::LiveMargins.
  static model::Result<std::unique_ptr<RunHeadroom>> Start(const std::string& directory);
  explicit RunHeadroom(store::LiveMargins margins);

  std::vector<model::Headroom> End();

 private:
  void Look();

  store::LiveMargins margins_;
  std::map<std::tuple<model::SiteId, uint64_t, bool>, float> least_;
  std::jthread looker_;  // It is last, so that it ends before the members that it uses.
};

}  // namespace csnake::runner
