#include "campaign/slurm/pool.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <future>
#include <system_error>

#include "runner/process/process.h"

namespace csnake::slurm {
namespace {

namespace fs = std::filesystem;
using Kind = Letter::Kind;
using model::Code;
using model::Result;
using runner::Severity;

std::string SlurmName(const std::string& task) { return task.substr(0, task.find('.')); }

}  // namespace

uint64_t Pool::Send(std::string work, Room room, Done done) {
  const std::scoped_lock lock(mutex_);
  sent_.emplace(++last_id_, Sent{std::move(work), std::move(done)});
  if (failed_)
    Answer(last_id_, std::unexpected(*failed_));
  else
    dispatch_.Add(last_id_, std::move(room));
  return last_id_;
}

bool Pool::Withdraw(uint64_t id, bool if_waiting) {
  const std::scoped_lock lock(mutex_);
  const auto task = dispatch_.TaskOf(id);
  if (task && if_waiting) return false;
  if (task) to_write_[*task].push_back({Kind::kDrop, id});
  dispatch_.Remove(id);
  Answer(id, model::Fail(Code::kInterrupted, "interrupted"));
  return true;
}

Result<std::string> Pool::Ask(std::string work, Room room, const std::atomic<int>& stop, Clock::time_point until) {
  const auto promise = std::make_shared<std::promise<Result<std::string>>>();
  auto answer = promise->get_future();
  const uint64_t id = Send(std::move(work), std::move(room),
                           [promise](Result<std::string> bytes) { promise->set_value(std::move(bytes)); });
  while (answer.wait_for(kAnswerWaits) != std::future_status::ready)
    if (stop.load() >= runner::kStopStarting || Clock::now() >= until) Withdraw(id);
  return answer.get();
}

void Pool::Fail(const model::Error& error) {
  const std::scoped_lock lock(mutex_);
  FailAll(error);
}

bool Pool::HasFailed() {
  const std::scoped_lock lock(mutex_);
  return failed_.has_value();
}

void Pool::LimitWaits() {
  const std::scoped_lock lock(mutex_);
  is_impatient_ = true;
}

impact::Opened Pool::TakeOpened() {
  const std::scoped_lock lock(mutex_);
  return {std::exchange(opened_.paths, {}), opened_.blind};
}

Roll Pool::TakeRoll(std::set<std::string> stopped, Clock::time_point now) {
  const std::scoped_lock lock(mutex_);
  stopped_ = std::move(stopped);
  return {dispatch_.Wanted(now), roll_.live, std::exchange(roll_.spent, {}), std::exchange(roll_.lost, {}),
          roll_.has_silent};
}

bool Pool::Exchange(Clock::time_point now) {
  FindTasks(now);
  bool news = ReadAll(now);
  std::unique_lock lock(mutex_);
  roll_.has_silent = false;
  for (auto& [task, line] : lines_) {
    for (Letter& letter : std::exchange(line.letters, {})) Take(task, line, std::move(letter), now);
    roll_.has_silent = roll_.has_silent || now - line.heard >= 2 * kBeatEvery;
    if (now - line.heard >= (stopped_.contains(SlurmName(task)) ? 3 * kBeatEvery : kSilence))
      Lose(task, line, "it has fallen silent");
  }
  for (const auto& [task, id] : dispatch_.Assign(now)) to_write_[task].push_back({Kind::kWork, id, sent_.at(id).work});
  for (const std::string& task : dispatch_.TakeSpent(now)) Close(task, roll_.spent);
  for (const std::string& node : dispatch_.TakeLeft())
    say_(Severity::kWarning,
         "node " + node + " has no task any more, so trials that began there get their controls elsewhere");
  if (sent_.empty() || !roll_.live.empty()) served_ = now;
  if (is_impatient_ && now - served_ >= kPatience)
    FailAll({Code::kUnavailable, fmt::format("Slurm has started no task for {} minutes", kPatience.count())});
  auto letters = std::exchange(to_write_, {});
  lock.unlock();
  news = news || !letters.empty();
  WriteAll(std::move(letters), now);
  return news;
}

void Pool::FindTasks(Clock::time_point now) {
  if (now < find_at_) return;
  find_at_ = now + kLongestPause;
  std::error_code error;
  for (fs::directory_iterator file(folder_, error); !error && file != fs::directory_iterator(); file.increment(error))
    if (const std::string task = file->path().stem();
        file->path().extension() == kResultsSuffix && !closed_.contains(task))
      lines_.try_emplace(task, Line{LetterReader(file->path()), now});
  if (error == std::errc::no_such_file_or_directory)
    Fail({Code::kUnavailable, "the shared folder " + folder_ + " is gone; the same command goes on where it was"});
}

// A file that cannot be read is silent.
bool Pool::ReadAll(Clock::time_point now) {
  bool news = false;
  for (auto& [task, line] : lines_) {
    line.letters = line.reader.Read().value_or(std::vector<Letter>());
    if (!line.letters.empty()) line.heard = now;
    news = news || std::ranges::any_of(line.letters, [](const Letter& letter) { return letter.kind != Kind::kBeat; });
  }
  return news;
}

void Pool::WriteAll(std::map<std::string, std::vector<Letter>> letters, Clock::time_point now) {
  for (auto& [task, line] : lines_) {
    const std::string path = folder_ + "/" + task;
    std::vector<Letter>& own = letters[task];
    if (own.empty() && now - line.written >= kBeatEvery) own.push_back({Kind::kBeat});
    // A task ends when it finds its file gone, so only files that are in use stay.
    if (std::error_code ignored; closed_.contains(task)) {
      fs::remove(path + std::string(kWorkSuffix), ignored);
      fs::remove(path + std::string(kResultsSuffix), ignored);
    } else if (!own.empty()) {
      line.written = now;
      if (const auto good = Append(path + std::string(kWorkSuffix), own); !good) {
        const std::scoped_lock lock(mutex_);
        Lose(task, line, good.error().message);
      }
    }
  }
  std::erase_if(lines_, [&](const auto& line) { return closed_.contains(line.first); });
}

void Pool::Take(const std::string& task, Line& line, Letter letter, Clock::time_point now) {
  if (closed_.contains(task)) return;
  if (letter.kind == Kind::kHello) {
    line.node = letter.body.substr(0, letter.body.find('\n'));
    if (letter.body != line.node + "\n" + digest_)
      FailAll({Code::kMismatch, "node " + line.node +
                                    " has another csnake or another configuration file than this command began with; "
                                    "the same command goes on with the new ones"});
    dispatch_.Begun(task, line.node, now);
    roll_.live.insert(SlurmName(task));
  } else if (letter.kind == Kind::kAnswer && dispatch_.Answered(task, letter.id)) {
    Answer(letter.id, std::move(letter.body));
  } else if (letter.kind == Kind::kOpened) {
    opened_.paths.insert(std::move(letter.body));
  } else if (letter.kind == Kind::kBlind) {
    opened_.blind = "on node " + line.node + ", " + letter.body;
  } else if (letter.kind == Kind::kNoMemory && !std::exchange(told_memory_, true)) {
    say_(Severity::kWarning, "node " + line.node +
                                 " has killed a process for lack of memory. What ran meanwhile was made once more, and "
                                 "counts then. If tasks need more, give --slurm-arg=--mem=SIZE or fewer --jobs");
  } else if (letter.kind == Kind::kEnd) {
    Lose(task, line, letter.body);
  }
}

void Pool::Lose(const std::string& task, const Line& line, const std::string& why) {
  if (closed_.contains(task)) return;
  const std::string lost = fmt::format("Slurm task {} on node {} is lost: {}", SlurmName(task), line.node, why);
  say_(Severity::kWarning, lost + ". Others get the work that it has not finished");
  for (const uint64_t id : dispatch_.Lost(task))
    Answer(id, model::Fail(Code::kUnavailable,
                           fmt::format("one run or trial was lost with {} tasks. Do they have enough time and memory? "
                                       "--slurm-arg passes --time and --mem on. {}",
                                       kLossesMax, lost)));
  Close(task, roll_.lost);
}

void Pool::Close(const std::string& task, std::set<std::string>& how) {
  closed_.insert(task);
  roll_.live.erase(SlurmName(task));
  how.insert(SlurmName(task));
}

void Pool::Answer(uint64_t id, Result<std::string> answer) {
  if (const auto sent = sent_.extract(id)) sent.mapped().done(std::move(answer));
}

void Pool::FailAll(const model::Error& error) {
  const model::Error first = failed_.value_or(error);
  failed_ = first;
  while (!sent_.empty()) {
    const uint64_t id = sent_.begin()->first;
    dispatch_.Remove(id);
    Answer(id, std::unexpected(first));
  }
}

}  // namespace csnake::slurm
