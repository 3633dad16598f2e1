#include "campaign/slurm/task.h"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <future>
#include <map>
#include <thread>
#include <utility>
#include <vector>

#include "campaign/impact/recording.h"
#include "campaign/slurm/letters.h"
#include "campaign/slurm/tuning.h"
#include "campaign/slurm/worker.h"
#include "runner/intercept/keeper/mapped_code.h"
#include "runner/process/process.h"
#include "store/programs/binary_catalogue.h"

namespace csnake::slurm {
namespace {

using Kind = Letter::Kind;
using model::Code;
using model::Fail;
using model::Result;

std::set<std::string> AllLibraryFolders(const config::Config& config) {
  std::set<std::string> folders = impact::LibraryFolders(config, impact::User::kTests);
  folders.merge(impact::LibraryFolders(config, impact::User::kSoaks));
  return folders;
}

// Processes of this machine that the kernel has ended for lack of memory, also for that of a job.
int64_t MemoryKills() {
  std::ifstream counters("/proc/vmstat");
  std::string name;
  int64_t count = 0;
  while (counters >> name >> count)
    if (name == "oom_kill") return count;
  return 0;
}

// One piece of work while it is done.
struct Piece {
  std::atomic<int> stop = 0;
  std::future<std::string> answer;  // Last: it waits for the thread.
};

class Task {
 public:
  Task(const config::Config& config, const std::string& path, Worker& worker, const std::atomic<int>& stop)
      : work_(path + std::string(kWorkSuffix)),
        results_(path + std::string(kResultsSuffix)),
        reader_(work_),
        worker_(worker),
        stop_(stop),
        watch_(config.root, AllLibraryFolders(config)) {}
  Task(const Task&) = delete;
  Task& operator=(const Task&) = delete;
  ~Task() {
    for (auto& [id, piece] : pieces_) piece.stop = runner::kStopNow;
  }

  Result<void> Run(std::string hello) {
    // The task makes both files, since NFS remembers for a while that a name was missing.
    for (const std::string& path : {work_, results_}) const std::ofstream made(path);
    heard_ = Clock::now();
    if (auto good = Write({{Kind::kHello, 0, std::move(hello)}}); !good) return good;
    for (Clock::duration pause = kShortestPause; IsWanted();) {
      bool news = ReadWork();
      std::vector<Letter> answers = TakeAnswers();
      if (stop_.load() >= runner::kStopStarting) return End("it was cancelled or suspended");
      news = news || !answers.empty();
      if (answers.empty() && Clock::now() - written_ >= kBeatEvery) answers.push_back({Kind::kBeat});
      if (auto good = answers.empty() ? Result<void>() : Write(answers); !good)
        return IsWanted() ? good : Result<void>();
      pause = NextPause(pause, news);
      std::this_thread::sleep_for(pause);
    }
    return {};
  }

 private:
  bool IsWanted() const {
    std::error_code error;
    return (std::filesystem::exists(work_, error) || error) && Clock::now() - heard_ < kSilence;
  }

  Result<void> Write(const std::vector<Letter>& letters) {
    written_ = Clock::now();
    return Append(results_, letters);
  }

  Result<void> End(const std::string& why) {
    std::ignore = Write({{Kind::kEnd, 0, why}});  // Without it, csnake notices the silence.
    return Fail(Code::kInterrupted, why);
  }

  bool ReadWork() {
    bool news = false;
    for (Letter& letter : reader_.Read().value_or(std::vector<Letter>())) {
      heard_ = Clock::now();
      if (const auto piece = pieces_.find(letter.id); letter.kind == Kind::kDrop && piece != pieces_.end())
        piece->second.stop = runner::kStopNow;
      if (letter.kind != Kind::kWork) continue;
      news = true;
      Piece& piece = pieces_[letter.id];
      piece.answer = std::async(std::launch::async, [this, &piece, work = std::move(letter.body)] {
        const int64_t kills = MemoryKills();
        std::string answer = worker_.Do(work, piece.stop);
        // The cause may have been a neighbour. What needs too much memory by itself gives the same answer again.
        if (MemoryKills() != kills) {
          lacked_memory_ = true;
          answer = worker_.Do(work, piece.stop);
        }
        std::this_thread::sleep_for(kAnswerWaits);
        return answer;
      });
    }
    return news;
  }

  // What was opened comes first, so that no run is stored without its inputs.
  std::vector<Letter> TakeAnswers() {
    std::vector<Letter> answers, letters;
    for (auto& [id, piece] : pieces_)
      if (piece.answer.wait_for(Clock::duration()) == std::future_status::ready)
        answers.push_back({Kind::kAnswer, id, piece.answer.get()});
    for (const Letter& answer : answers) pieces_.erase(answer.id);
    opened_.merge(watch_.Take());
    opened_.merge(runner::TakeMappedCode());
    if (answers.empty()) return {};
    for (const std::string& path : std::exchange(opened_, {})) letters.push_back({Kind::kOpened, 0, path});
    if (!watch_.blind().empty()) letters.push_back({Kind::kBlind, 0, watch_.blind()});
    if (lacked_memory_.exchange(false)) letters.push_back({Kind::kNoMemory});
    std::ranges::move(answers, std::back_inserter(letters));
    return letters;
  }

  const std::string work_;
  const std::string results_;
  LetterReader reader_;
  Worker& worker_;
  const std::atomic<int>& stop_;
  impact::OpenWatch watch_;
  std::set<std::string> opened_;
  Clock::time_point heard_;
  Clock::time_point written_;
  std::atomic<bool> lacked_memory_ = false;
  std::map<uint64_t, Piece> pieces_;
};

}  // namespace

Result<std::string> DigestOf(const config::Config& config) {
  const auto program = store::BuildId("/proc/self/exe");
  if (!program) return program;
  const auto settings = store::BuildId(config.file);
  return settings ? *program + " " + *settings : settings;
}

Result<void> ServeTask(const config::Config& config, const TaskPlace& place, const std::atomic<int>& stop) {
  const auto digest = DigestOf(config);
  if (!digest) return std::unexpected(digest.error());
  const auto directories = runner::RunDirectories::Make();
  if (!directories) return std::unexpected(directories.error());
  Worker worker(config, **directories, place.node);
  // A requeued task has the name that it had before.
  const std::string path = place.folder + "/" + place.name + "." + std::to_string(getpid());
  return Task(config, path, worker, stop).Run(place.node + "\n" + *digest);
}

}  // namespace csnake::slurm
