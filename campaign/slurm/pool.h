// campaign/slurm/pool.h — the tasks that have begun: hands them work, and takes their answers.
//
//   Send() => dispatch.h => NAME.work => task.h => NAME.results => the sender
//
// Each piece of work gets exactly one answer. A task that falls silent loses its work to others, and nothing that it
// writes later is read. Threads: any, at once; one of them calls Exchange() again and again.
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "campaign/impact/recording.h"
#include "campaign/slurm/dispatch.h"
#include "campaign/slurm/letters.h"
#include "campaign/slurm/supply.h"

namespace csnake::slurm {

class Pool {
 public:
  using Done = std::function<void(model::Result<std::string>)>;  // It must not call the pool.

  // `digest`: what a task must have too (task.h).
  Pool(std::string folder, std::string digest, Say say)
      : folder_(std::move(folder)), digest_(std::move(digest)), say_(std::move(say)) {}

  uint64_t Send(std::string work, Room room, Done done);
  // Its answer is kInterrupted, unless it has had one. `if_waiting`: not when a task has it.
  // Returns whether it has an answer now.
  bool Withdraw(uint64_t id, bool if_waiting = false);
  // Sends, and waits for the answer. Errors: kInterrupted  `stop` was raised, or `until` has come.
  model::Result<std::string> Ask(std::string work, Room room, const std::atomic<int>& stop,
                                 Clock::time_point until = Clock::time_point::max());
  // All work gets this error, now and from now on.
  void Fail(const model::Error& error);
  bool HasFailed();
  // From now on it fails when work has waited for kPatience, and no task runs.
  void LimitWaits();
  impact::Opened TakeOpened();

  // Reads and writes the files once. Returns whether anything but beats was in them.
  bool Exchange(Clock::time_point now);
  // `stopped`: as Supply::stopped().
  Roll TakeRoll(std::set<std::string> stopped, Clock::time_point now);

 private:
  // The two files of a task. Only Exchange() uses them.
  struct Line {
    LetterReader reader;
    Clock::time_point heard;
    Clock::time_point written = {};
    std::vector<Letter> letters = {};  // That were read and not yet taken.
    std::string node = {};
  };
  struct Sent {
    std::string work;
    Done done;
  };

  void FindTasks(Clock::time_point now);
  bool ReadAll(Clock::time_point now);
  void WriteAll(std::map<std::string, std::vector<Letter>> letters, Clock::time_point now);
  // These need the lock.
  void Take(const std::string& task, Line& line, Letter letter, Clock::time_point now);
  void Lose(const std::string& task, const Line& line, const std::string& why);
  void Close(const std::string& task, std::set<std::string>& how);
  void Answer(uint64_t id, model::Result<std::string> answer);
  void FailAll(const model::Error& error);

  const std::string folder_;
  const std::string digest_;
  const Say say_;
  std::map<std::string, Line> lines_;  // By the name of its files: Slurm's name, a dot, and a number of its own.
  std::set<std::string> closed_;
  Clock::time_point find_at_;

  std::mutex mutex_;  // Everything below.
  Dispatch dispatch_;
  std::map<uint64_t, Sent> sent_;
  std::map<std::string, std::vector<Letter>> to_write_;
  std::optional<model::Error> failed_;
  impact::Opened opened_;
  Roll roll_;
  std::set<std::string> stopped_;
  Clock::time_point served_ = Clock::now();  // When a task last ran, or no work waited.
  bool is_impatient_ = false;
  bool told_memory_ = false;
  uint64_t last_id_ = 0;
};

}  // namespace csnake::slurm
