#include "campaign/impact/recording.h"

#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <filesystem>
#include <map>
#include <tuple>
#include <utility>

#include "campaign/impact/lookups.h"
#include "campaign/impact/named_inputs.h"
#include "campaign/impact/own_output.h"
#include "campaign/impact/snapshot.h"
#include "campaign/impact/stale.h"
#include "campaign/impact/unread_files.h"
#include "campaign/impact/work_tree.h"
#include "model/records.h"
#include "runner/intercept/keeper/mapped_code.h"
#include "runner/programs.h"
#include "runner/tests/project.h"
#include "runner/tests/revision.h"

namespace csnake::impact {
namespace {

namespace fs = std::filesystem;
using model::Result;

constexpr int kWaitMs = 20;  // The longest that End() waits for the listener.
constexpr std::chrono::milliseconds kStoreEvery{500};

// Calls `visit` with each entry of `tests`, or of `soaks`.
void ForEachEntry(const config::Config& config, User user, const auto& visit) {
  if (user == User::kTests) std::ranges::for_each(config.tests, visit);
  if (user == User::kSoaks) std::ranges::for_each(config.soaks, visit);
}

// What the kernel makes up, and so differs from one look to the next.
bool IsVirtual(const std::string& path) {
  return path.starts_with("/proc/") || path.starts_with("/sys/") ||
         (path.starts_with("/dev/") && !path.starts_with("/dev/shm/"));
}

bool IsProgram(const std::string& path) {
  std::error_code ignored;
  const fs::file_status status = fs::status(path, ignored);
  return fs::is_regular_file(status) && (status.permissions() & fs::perms::owner_exec) != fs::perms::none;
}

// Generated ones too, which git does not track.
std::set<std::string> Below(const std::string& root, fs::file_type type) {
  std::set<std::string> files;
  std::error_code error, ignored;
  for (fs::recursive_directory_iterator at(root, fs::directory_options::skip_permission_denied, error);
       !error && at != fs::end(at); at.increment(error))
    if (const fs::path name = at->path().filename(); name == ".git" || name == ".csnake")
      at.disable_recursion_pending();
    else if (type == fs::file_type::directory ? at->is_directory(ignored) : at->is_regular_file(ignored))
      files.insert(at->path().string());
  return files;
}

int64_t ToNs(const std::timespec& time) {
  return (std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec)).count();
}

std::vector<std::string> FoldersIn(const std::map<std::string, std::string>& env, const std::string& variable,
                                   const fs::path& from) {
  std::vector<std::string> folders;
  if (const auto path = env.find(variable); path != env.end())
    for (const std::string_view folder : model::Split(path->second, ':'))
      folders.push_back((from / folder).lexically_normal().string());
  return folders;
}

}  // namespace

std::set<std::string> LibraryFolders(const config::Config& config, User user) {
  std::set<std::string> libraries;
  const auto add = [&](const std::map<std::string, std::string>& env, const std::string& dir) {
    const std::string from = runner::AbsolutePath(config, dir);
    for (const std::string& folder : FoldersIn(env, "LD_LIBRARY_PATH", from)) libraries.insert(folder);
    // Modules are read and not mapped, and their packages are folders.
    for (const std::string& folder : FoldersIn(env, "PYTHONPATH", from))
      if (!(folder + "/").starts_with(config.root + "/") && libraries.insert(folder).second)
        libraries.merge(Below(folder, fs::file_type::directory));
  };
  ForEachEntry(config, user, [&](const auto& entry) { add(entry.env, entry.dir); });
  if (user == User::kSoaks)
    for (const config::Soak& soak : config.soaks)
      for (const config::Server& server : soak.servers) add(server.env, soak.dir);
  return libraries;
}

Result<std::unique_ptr<Recording>> Recording::Begin(const config::Config& config, User user, store::Campaign& campaign,
                                                    runner::ProgressSink& sink) {
  const auto meta = campaign.ReadMeta();
  if (!meta) return std::unexpected(meta.error());
  if (auto good = runner::CheckBelongs(meta->value_or(store::Meta{}), config.root); !good)
    return std::unexpected(good.error());
  const auto stale = FindStale(config, campaign);
  if (!stale) return std::unexpected(stale.error());
  if (auto good = ForgetStale(*stale, config, campaign, sink); !good) return std::unexpected(good.error());
  return std::unique_ptr<Recording>(new Recording(config, user, campaign, sink));
}

Result<void> Recording::Watch(std::function<Opened()> elsewhere) {
  elsewhere_ = std::move(elsewhere);
  const auto stored = store::ReadInputs(campaign_);
  if (!stored) return std::unexpected(stored.error());
  store::Inputs inputs = stored->value_or(store::Inputs{});
  const store::Inputs named = NamedInputs(config_);
  for (const auto& [name, input] : named.files) named_.insert(name);
  if (user_ == User::kTests) inputs.tests = named.tests;  // The listing forgot the tests that changed.
  if (auto good = store::WriteInputs(inputs, campaign_); !good) return good;
  const auto builds = TakeSnapshot(config_, campaign_);
  if (!builds) return std::unexpected(builds.error());
  for (const auto& [program, build] : *builds)
    for (const auto& [name, file] : build.files) ignored_.insert(name);
  ignored_.insert({NameOf(config_, config_.file), config_.gate.baseline, config_.gate.triage});
  // Our own output is written after the runs. Somebody who looks at it meanwhile would make it an input that changes.
  for (const std::string& path : OwnOutputFiles()) ignored_.insert(NameOf(config_, path));
  if (auto good = NoteWorkTree(); !good) return good;
  clock_gettime(CLOCK_REALTIME_COARSE, &began_);  // The clock of file times.
  for (const fs::file_type type : {fs::file_type::regular, fs::file_type::directory})
    for (const std::string& path : Below(config_.root, type))
      if (struct stat status{}; stat(path.c_str(), &status) == 0 && ToNs(status.st_ctim) > ToNs(began_))
        ahead_.emplace(status.st_ino, ToNs(status.st_ctim));
  watch_.emplace(config_.root, LibraryFolders(config_, user_));
  listener_ = std::jthread([this](const std::stop_token& stop) { Listen(stop); });
  return {};
}

void Recording::Listen(const std::stop_token& stop) {
  auto stored_at = std::chrono::steady_clock::time_point();
  while (watch_ && !stop.stop_requested()) {
    watch_->Wait(kWaitMs);
    TakeFrom(*watch_);
    const auto now = std::chrono::steady_clock::now();
    if (opened_.size() == added_.size() || now - stored_at < kStoreEvery) continue;
    std::ignore = Store();  // End() stores it all again, and tells of an error.
    stored_at = now;
  }
}

void Recording::TakeFrom(OpenWatch& watch) {
  Opened other = elsewhere_ ? elsewhere_() : Opened();
  opened_.merge(watch.Take());
  opened_.merge(other.paths);
  if (user_ == User::kSoaks) opened_.merge(runner::TakeMappedCode());
  if (blind_.empty()) blind_ = watch.blind().empty() ? other.blind : watch.blind();
}

Result<void> Recording::End() {
  if (!watch_) return {};
  listener_ = {};
  TakeFrom(*watch_);
  if (!blind_.empty()) {
    sink_.OnMessage(runner::Severity::kWarning,
                    "CSnake could not see which files were read (" + blind_ +
                        "), so the results count only until any file of the project changes");
    opened_.merge(Below(config_.root, fs::file_type::regular));
    opened_.insert(config_.root);
  }
  if (auto good = Store(); !good) return good;
  if (auto good = NoteWorkTree(); !good) return good;
  if (!rewritten_.empty())
    sink_.OnMessage(
        runner::Severity::kWarning,
        *rewritten_.begin() + (rewritten_.size() > 1 ? " and other inputs were" : ", an input, was") +
            " written meanwhile; the results are taken to be of the new contents. Let tests write only files "
            "that git does not track, and after an edit of your own start anew with --fresh");
  if (const auto builds = TakeSnapshot(config_, campaign_); !builds) return std::unexpected(builds.error());
  return {};
}

Result<void> Recording::NoteLookups() {
  if (user_ == User::kTests) return store::WriteTestDefinitions(TestDefinitionsOf(config_), campaign_);
  store::Lookups lookups = LookupsOf(config_);
  AddUntrackedFiles(config_, lookups);
  return store::WriteLookups(lookups, campaign_);
}

// Tests between two rounds of trials may write tracked files too.
Result<void> Recording::NoteWorkTree() {
  const auto stored = store::ReadWorkTree(campaign_);
  if (!stored) return std::unexpected(stored.error());
  if (auto good = NoteLookups(); !good) return good;
  if (config_.soaks.empty() || (user_ == User::kTests && !*stored)) return {};
  const std::optional<store::WorkTree> now = ReadWorkTree(config_);
  if (!now) return {};
  if (*stored)
    for (const auto& [name, content] : *now)
      if (const auto old = (*stored)->find(name); old == (*stored)->end() || old->second != content)
        rewritten_.insert(name);
  return store::WriteWorkTree(now, campaign_);
}

Result<void> Recording::Store() {
  const auto stored = store::ReadInputs(campaign_);
  if (!stored) return std::unexpected(stored.error());
  store::Inputs inputs = stored->value_or(store::Inputs{});
  // Nothing was opened when all was stored already. A file that a command names may then be its output.
  if (added_.empty() && !opened_.empty()) {
    std::set<std::pair<std::string, std::string>> words;
    ForEachEntry(config_, user_, [&](const auto& entry) {
      for (const std::string& word : WordsOf(entry)) words.emplace(word, runner::AbsolutePath(config_, entry.dir));
    });
    for (const auto& [word, folder] : words) opened_.merge(FilesNamedIn(word, std::array{folder}));
  }
  while (added_.size() < opened_.size())
    for (const std::string& path : std::set(opened_))
      if (added_.insert(path).second) AddOpened(path, inputs);
  for (const std::string& path : opened_) Update(path, inputs);
  // What soaks write may change a folder that tests list, and the other way round.
  for (const auto& [name, input] : std::map(inputs.files))
    if (const std::string path = runner::AbsolutePath(config_, name);
        input.digest.starts_with("folder-") && !opened_.contains(path))
      Update(path, inputs);
  return store::WriteInputs(inputs, campaign_);
}

// A file may be written long after it was first read. The programs of csnake.yml keep the digest that they began with.
void Recording::Update(const std::string& path, store::Inputs& inputs) {
  const std::string name = NameOf(config_, path);
  const auto input = inputs.files.find(name);
  if (input == inputs.files.end() || named_.contains(name) || !IsWritten(path)) return;
  const std::optional<std::string> digest = IsKept(path) ? DigestOf(path) : std::nullopt;
  if (!digest) {
    inputs.files.erase(input);
    return;
  }
  if (std::exchange(input->second.digest, *digest) != *digest) rewritten_.insert(name);
}

void Recording::AddOpened(const std::string& path, store::Inputs& inputs) {
  const std::string name = NameOf(config_, path);
  const fs::path last = fs::path(path).filename();
  if (path == config_.root || last == ".git" || last == ".csnake" || ignored_.contains(name) || IsVirtual(path)) return;
  // Python opens its cache of a module in place of the module.
  if (const fs::path folder = fs::path(path).parent_path(); folder.filename() == "__pycache__") {
    opened_.insert((folder.parent_path() / last.string().substr(0, last.string().find('.'))).string() + ".py");
    return;
  }
  if (last == "__pycache__" || (IsWritten(path) && !IsKept(path))) return;
  AddInput(config_, path, {.tests = user_ == User::kTests, .soaks = user_ == User::kSoaks}, inputs);
  if (name.starts_with('/') && IsProgram(path)) return;  // What the system's own scripts name is not followed.
  for (const std::string& named :
       FilesNamedIn(ScriptOf(path), std::array{config_.root, fs::path(path).parent_path().string()}))
    if (NameOf(config_, named).starts_with('/')) opened_.insert(named);
}

// Or gone. Anybody may set the time of modification, but not that of the last change.
bool Recording::IsWritten(const std::string& path) const {
  struct stat status{};
  if (stat(path.c_str(), &status) != 0) return true;
  return std::tie(status.st_mtim.tv_sec, status.st_mtim.tv_nsec) >= std::tie(began_.tv_sec, began_.tv_nsec) &&
         ToNs(status.st_ctim) >= ToNs(began_) && !ahead_.contains({status.st_ino, ToNs(status.st_ctim)});
}

// Whether it is an input even though it was written: a test may build a program, and somebody may edit a script.
bool Recording::IsKept(const std::string& path) {
  const std::string name = NameOf(config_, path);
  const auto inside = Tracked().lower_bound(name + "/");
  return IsProgram(path) || Tracked().contains(name) || (inside != Tracked().end() && inside->starts_with(name + "/"));
}

const std::set<std::string>& Recording::Tracked() {
  if (tracked_) return *tracked_;
  const std::vector<std::string> names = runner::TrackedFiles(config_.root).value_or(std::vector<std::string>());
  return tracked_.emplace(names.begin(), names.end());
}

}  // namespace csnake::impact
