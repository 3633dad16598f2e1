// A soak with `servers`, started from the text of its csnake.yml.
#pragma once

#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <functional>
#include <iterator>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "runner/process/process.h"
#include "runner/system/soak.h"

namespace csnake::runner {

namespace fs = std::filesystem;
using std::chrono_literals::operator""ms;
using std::chrono_literals::operator""s;
using Names = std::vector<std::string>;

// The project's folder has the program `fake`, and a file `said` into which the commands of a test write.
class Servers : public testing::Test {
 protected:
  Servers() : home_(fs::path(testing::TempDir()) / ("csnake-servers-" + std::to_string(getpid()))) {
    fs::create_directories(home_);
    fs::create_symlink(FAKE_SYSTEM, home_ / "fake");
    directories_ = std::move(RunDirectories::Make(home_.string()).value());
  }
  ~Servers() override {
    system_.reset();
    directories_.reset();
    fs::remove_all(home_);
  }

  void Configure(const std::string& soak, const std::string& rest = "") {
    std::ofstream(home_ / "csnake.yml") << "version: 1\n" << rest << "\nsoaks:\n  - name: s" << soak;
    config::Sources sources;
    sources.directory = home_;
    const auto loaded = config::Load(sources);
    ASSERT_TRUE(loaded) << loaded.error().message;
    config_ = *loaded;
  }
  model::Result<std::unique_ptr<Soak>> Try(const std::atomic<int>& stop = kNeverStop) {
    return StartSoak(config_, config_.soaks.at(0), SetupsOf(config_.soaks.at(0)).at(0), *directories_, stop);
  }
  testing::AssertionResult Start(const std::string& soak) {
    Configure(soak);
    auto started = Try();
    if (!started) return testing::AssertionFailure() << started.error().message;
    system_ = *std::move(started);
    return testing::AssertionSuccess();
  }
  std::string ErrorOf(const std::string& soak) {
    Configure(soak);
    const auto started = Try();
    return started ? "no error" : started.error().message;
  }
  // Looks until `holds`, for as long as a slow machine may need.
  bool Await(const std::function<bool()>& holds) {
    for (const auto end = std::chrono::steady_clock::now() + 60s; std::chrono::steady_clock::now() < end;
         std::this_thread::sleep_for(10ms)) {
      const auto now = system_->Now();
      error_ = now ? "" : now.error().message;
      state_ = now.value_or(state_);
      if (holds()) return true;
    }
    return false;
  }
  const config::SoakEvent& Event(const std::string& name) const {
    const auto& events = config_.soaks.at(0).events;
    return events.at(static_cast<size_t>(std::ranges::find(events, name, &config::SoakEvent::name) - events.begin()));
  }
  bool Make(const std::string& event) {
    return system_->Begin(Event(event)) && system_->Finish(Event(event)) &&
           Await([&] { return state_.starting_servers.empty(); });
  }
  Names Said() const {
    std::ifstream in(home_ / "said");
    return {std::istream_iterator<std::string>(in), {}};
  }

  fs::path home_;
  config::Config config_;
  std::unique_ptr<RunDirectories> directories_;
  std::unique_ptr<Soak> system_;
  SoakState state_;
  std::string error_;
};

}  // namespace csnake::runner
