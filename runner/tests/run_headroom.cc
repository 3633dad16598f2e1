#include "runner/tests/run_headroom.h"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <utility>

namespace csnake::runner {

model::Result<std::unique_ptr<RunHeadroom>> RunHeadroom::Start(const std::string& directory) {
  auto margins = store::LiveMargins::Make(directory);
  if (!margins) return std::unexpected(margins.error());
  return std::make_unique<RunHeadroom>(*std::move(margins));
}

// A process measures each comparison only so often between two looks, so the looks have to go on through the run.
RunHeadroom::RunHeadroom(store::LiveMargins margins)
    : margins_(std::move(margins)), looker_([this](const std::stop_token& stop) {
        constexpr std::chrono::milliseconds kLookEvery(50);
        std::mutex mutex;
        std::unique_lock lock(mutex);
        std::condition_variable_any stopped;
        while (!stopped.wait_for(lock, stop, kLookEvery, [&] { return stop.stop_requested(); })) Look();
      }) {}

void RunHeadroom::Look() {
  for (const store::LiveMargin& margin : margins_.Take())
    for (const bool outcome : {false, true})
      if (const auto distances = margin.From(outcome)) {
        float& least = least_.try_emplace({margin.site, margin.comparison, outcome}, distances->least).first->second;
        least = std::min(least, distances->least);
      } else {
        least_[{margin.site, margin.comparison, outcome}] = 0;  // It has only spoken for this outcome.
      }
}

std::vector<model::Headroom> RunHeadroom::End() {
  looker_ = {};
  Look();
  std::vector<model::Headroom> all;
  all.reserve(least_.size());
  for (const auto& [key, least] : least_) all.push_back({std::get<0>(key), std::get<1>(key), std::get<2>(key), least});
  return all;
}

}  // namespace csnake::runner
