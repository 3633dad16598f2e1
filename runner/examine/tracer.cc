#include "runner/examine/tracer.h"

#include <fmt/format.h>
#include <sys/stat.h>
#include <sys/wait.h>

#include <algorithm>
#include <atomic>
#include <cstring>
#include <filesystem>
#include <system_error>

#include "model/trials/node.h"
#include "runner/examine/connections.h"
#include "runner/health/health_pattern.h"
#include "runner/intercept/activity/page.h"
#include "runner/intercept/keeper/preload.h"
#include "runner/intercept/trace/page.h"
#include "runner/process/output.h"
#include "runner/process/process_tree.h"
#include "runner/process/shared_page.h"

namespace csnake::runner {
namespace {

using model::StepKind;

static_assert(std::to_underlying(StepKind::kReceive) == CSNAKE_STEP_RECEIVE);

constexpr int64_t kSecondNs = 1'000'000'000;
constexpr size_t kStepsMax = 400'000, kStacksMax = 20'000, kTemplatesMax = 20'000;
constexpr int kLinesEachSecond = 10;  // Of one template.
constexpr size_t kLineBytes = 400;
constexpr int64_t kOutputEachLook = 4 << 20;

std::string TextIn(std::span<const char> field) { return {field.data(), strnlen(field.data(), field.size())}; }

std::string TextOf(const csnake_note& note) {
  std::string text = TextIn(note.text);
  switch (note.kind) {
    case CSNAKE_STEP_ERROR:
      return text + ": " + std::generic_category().message(note.code);
    case CSNAKE_STEP_CLOSE:
      return std::string(note.code != 0 ? model::kUnanswered : "");
    case CSNAKE_STEP_CLOSED:
      return "";
    case CSNAKE_STEP_EXIT:
      return WIFSIGNALED(note.code) ? fmt::format("signal {}", WTERMSIG(note.code))
                                    : fmt::format("exit {}", WEXITSTATUS(note.code));
    default:
      return text;
  }
}

// A journal is appended to like a log. Its records have bytes that are no text, or no words.
bool IsSentence(std::string_view line) {
  return line.contains(' ') && std::ranges::none_of(line, [](unsigned char c) { return c < ' ' && c != '\t'; });
}

}  // namespace

model::Result<std::unique_ptr<Tracer>> Tracer::Make(const std::string& directory, TemplateOf template_of, Nodes nodes) {
  auto library = FindLibrary(CSNAKE_TRACE_LIBRARY, "a diagnosis needs", directory);
  if (!library) return std::unexpected(library.error());
  std::unique_ptr<Tracer> made(new Tracer);
  made->library_ = *std::move(library);
  made->template_of_ = template_of;
  made->nodes_ = nodes;
  // Other users cannot follow the link to the spools, and only those who have their path reach what lies there.
  std::error_code error;
  const std::string folder = std::filesystem::weakly_canonical(directory + "/spool", error) / "trace";
  std::filesystem::create_directories(folder, error);
  chmod(folder.c_str(), S_IRWXU | S_IXGRP | S_IXOTH);
  auto page = MakeSharedPage<csnake_trace>(made->file_ = folder + "/page");
  if (!page) return std::unexpected(page.error());
  made->page_ = *std::move(page);
  made->page_->is_of_test = nodes == Nodes::kProcesses ? 1 : 0;
  return made;
}

void Tracer::GiveTo(const std::string& node, Command& command) {
  // A server whose sandbox forbids the calls of the activity library would not allow these either.
  if (std::ranges::contains(command.environment, CSNAKE_ENV_ACTIVITY "=")) {
    NoteUnseen(node, "its `env` empties " CSNAKE_ENV_ACTIVITY);
  } else {
    Preload(library_, command);
    SetVariable(command.environment, fmt::format(CSNAKE_ENV_TRACE "={}:{}", sources_.size(), file_));
  }
  sources_.push_back({node, command.output});
}

void Tracer::NoteUnseen(const std::string& node, const std::string& why) {
  limits_.insert(fmt::format("The calls of {} were not seen, because {}.", node.empty() ? "the soak" : node, why));
}

// A piece is noted before it is written, so the page has those of all lines that were read before it.
void Tracer::Look(int64_t now_ns) {
  std::vector<std::vector<std::string>> lines(sources_.size());
  for (size_t i = 0; i < sources_.size(); ++i) {
    Source& source = sources_[i];
    if (struct stat status{}; source.inode == 0 && stat(source.output.c_str(), &status) == 0)
      source.inode = status.st_ino;
    const auto keep = [&](const NewLines& news) { lines[i].append_range(PlainLines(news.text)); };
    if (!ReadNewLines(source.output, source.read_to, "\r\n", keep, kOutputEachLook))
      limits_.insert("A node printed faster than CSnake could read, so some log lines are missing.");
  }
  ReadPage();
  looked_ns_ = now_ns;
  ReadFollowed();
  for (size_t i = 0; i < sources_.size(); ++i)
    for (std::string& text : lines[i]) {
      Noted line = sources_[i].join.Join({.at_ns = now_ns, .node = sources_[i].node, .text = std::move(text)});
      if (const auto life = lives_.find(line.process); line.node.empty())
        line.node = life != lives_.end() ? life->second.node : std::string(model::kLoadNode);
      AddLine(std::move(line));
    }
}

// A process may be killed or stopped while it writes a note, so one that is unfinished at two looks is left out.
void Tracer::ReadPage() {
  const uint64_t begun = std::atomic_ref(page_->begun).load();
  if (begun - read_ > CSNAKE_TRACE_NOTES) {
    limits_.insert("The nodes took steps faster than CSnake could read them, so some are missing.");
    read_ = begun - CSNAKE_TRACE_NOTES;
  }
  for (; read_ < begun; ++read_) {
    csnake_note& shared = page_->notes[read_ % CSNAKE_TRACE_NOTES];
    const uint64_t number = std::atomic_ref(shared.number).load();
    if (number <= read_ && std::exchange(awaited_, read_ + 1) != read_ + 1) return;
    const csnake_note note = shared;
    if (number == read_ + 1 && std::atomic_ref(shared.number).load() == number && note.node < sources_.size() &&
        note.kind >= CSNAKE_STEP_LOG && note.kind <= CSNAKE_STEP_RECEIVE && note.depth <= CSNAKE_TRACE_FRAMES)
      Take(note);
  }
}

void Tracer::Follow(pid_t process, const std::string& node) {
  followed_[process] = {node, std::make_unique<Follower>(process)};
}

void Tracer::EndFollowing() {
  for (auto& [process, followed] : followed_) followed.follower->End();
  ReadFollowed();
  followed_.clear();
}

// Without servers the soak has one output.
void Tracer::ReadFollowed() {
  for (auto& [process, followed] : followed_)
    for (OutputWrite& write : followed.follower->Take()) {
      const auto source = std::ranges::find_if(
          sources_, [&](const Source& one) { return one.node == followed.node || one.node.empty(); });
      if (source == sources_.end() || stacks_.size() >= kStacksMax) continue;
      const auto [number, is_new] = followed_stacks_.try_emplace(write.stack, stacks_.size());
      if (is_new) stacks_.push_back(std::move(write.stack));
      source->join.AddPiece(
          {.at_ns = looked_ns_, .text = std::move(write.text), .process = process, .stack = number->second});
    }
}

void Tracer::Take(const csnake_note& note) {
  Source& source = sources_[note.node];
  Noted step{.kind = static_cast<StepKind>(note.kind),
             .at_ns = note.at_ns,
             .node = source.node,
             .text = TextOf(note),
             .file = note.file,
             .sent = note.sent,
             .received = note.received,
             .server = {note.server.host, note.server.port},
             .client = note.client,
             .process = note.process};
  if (const auto life = lives_.find(note.process); step.node.empty())
    step.node = step.kind == StepKind::kStart ? step.text
                : life != lives_.end()        ? life->second.node
                                              : std::string(model::kLoadNode);
  step.stack = StackOf(note, step.node);
  if (step.kind == StepKind::kStart) return AddStart(std::move(step));
  if (step.kind == StepKind::kExit) return AddExit(std::move(step));
  if (step.kind != StepKind::kLog) return Add(std::move(step));
  if (step.file == 0 || step.file == source.inode) return source.join.AddPiece(std::move(step));
  const bool is_whole = step.text.ends_with('\n') || step.text.size() == CSNAKE_TRACE_TEXT - 1;
  step.text.resize(std::min(step.text.size(), step.text.find_first_of("\r\n")));
  if (is_whole && IsSentence(step.text)) AddLine(std::move(step));
}

bool Tracer::IsNative(const std::string& node, std::span<const CodeAddress> addresses) {
  for (const CodeAddress& address : addresses)
    if (const std::string runtime = RuntimeOf(address.path); !runtime.empty()) {
      // Scripts only start most servers.
      if (runtime != "the shell" && node != model::kLoadNode)
        limits_.insert(fmt::format(
            "The code of {} that runs in {} has no native stacks, so its log lines stand for them.", node, runtime));
      return false;
    }
  return true;
}

size_t Tracer::StackOf(const csnake_note& note, const std::string& node) {
  const std::span frames(note.frames, note.depth);
  const std::string key(reinterpret_cast<const char*>(frames.data()), frames.size_bytes());
  if (const auto known = stack_numbers_.find(key); known != stack_numbers_.end()) return known->second;
  if (frames.empty() || stack_numbers_.size() == kStacksMax) return 0;
  std::vector<CodeAddress> addresses;
  for (const csnake_frame& frame : frames)
    if (frame.module < CSNAKE_TRACE_MODULES)  // A return address may lie in the next line.
      addresses.push_back({TextIn(page_->paths[frame.module]), frame.offset - uint64_t{1}});
  if (!IsNative(node, addresses)) return stack_numbers_[key] = 0;
  stacks_.push_back(std::move(addresses));
  return stack_numbers_[key] = stacks_.size() - 1;
}

void Tracer::AddLine(Noted line) {
  std::string pattern = template_of_(line.text);
  if (pattern.empty()) return;
  if (floods_.size() == kTemplatesMax) floods_.clear();
  Flood& flood = floods_[{line.node, pattern}];
  if (flood.second != line.at_ns / kSecondNs) flood = {.second = line.at_ns / kSecondNs};
  if (flood.kept == kLinesEachSecond) {
    ++steps_[flood.newest].times;
    return;
  }
  if (steps_.size() < kStepsMax) flood = {flood.second, flood.kept + 1, steps_.size()};
  line.text.resize(std::min(line.text.size(), kLineBytes));
  line.pattern = std::move(pattern);
  Add(std::move(line));
}

// A process that runs another program has started only once.
void Tracer::AddStart(Noted start) {
  Life& life = lives_[start.process];
  if (!life.node.empty() && !life.has_ended && life.start < steps_.size()) {
    life.node = steps_[life.start].node = start.node;
    life.program = steps_[life.start].text = start.text;
    return;
  }
  life = {start.node, start.text, steps_.size()};
  start.subject = ~static_cast<uint64_t>(start.process);
  Add(std::move(start));
}

void Tracer::AddExit(Noted exit) {
  const auto found = lives_.find(exit.process);
  if (found == lives_.end() || found->second.start >= steps_.size() || std::exchange(found->second.has_ended, true))
    return;
  const Noted& start = steps_[found->second.start];
  exit.node = start.node;
  exit.subject = start.subject;
  exit.age_ns = exit.at_ns - start.at_ns;
  Add(std::move(exit));
}

void Tracer::Add(Noted step) {
  if (steps_.size() < kStepsMax)
    steps_.push_back(std::move(step));
  else
    limits_.insert(fmt::format("An instance took more than {} steps, and the later ones are missing.", kStepsMax));
}

void Tracer::NoteProcesses(const std::map<pid_t, std::string>& nodes, int64_t now_ns) {
  ReadPage();
  for (auto at = lives_.begin(); at != lives_.end();) {
    // The list of processes may be a moment older than the page.
    const bool is_gone = !nodes.contains(at->first) && ParentOf(at->first) == 0;
    if (is_gone) AddExit({.kind = StepKind::kExit, .at_ns = now_ns, .process = at->first});
    at = is_gone ? lives_.erase(at) : std::next(at);
  }
  for (const auto& [process, node] : nodes)
    if (!lives_.contains(process))
      AddStart({.kind = StepKind::kStart,
                .at_ns = now_ns,
                .node = node,
                .text = std::filesystem::path(ProgramOf(process)).filename(),
                .process = process});
}

std::vector<Noted> Tracer::Paired(bool is_relayed) const {
  std::vector<Noted> steps = steps_;
  std::ranges::stable_sort(steps, {}, &Noted::at_ns);
  if (nodes_ == Nodes::kProcesses)
    for (Noted& step : steps) step.node = std::to_string(step.process);
  PairConnections(steps, owners_, is_relayed);
  return steps;
}

model::Trace Tracer::Read(bool is_relayed) {
  model::Trace trace{.limits = limits_};
  for (const std::vector<CodeAddress>& addresses : std::span(stacks_).subspan(1))
    trace.stacks.push_back(symbols_.Name(addresses).stack);
  trace.paths = symbols_.Paths();
  std::map<model::Action, size_t> numbers;
  for (Noted& step : Paired(is_relayed)) {
    const bool is_line = step.kind == StepKind::kLog;
    model::Action action{step.kind, step.node, is_line ? "" : step.peer, is_line ? step.pattern : step.text};
    if (step.kind == StepKind::kError) action.text = template_of_(action.text);
    const auto [number, is_new] = numbers.try_emplace(action, trace.actions.size());
    if (is_new) trace.actions.push_back(std::move(action));
    trace.occurrences.push_back({step.at_ns, number->second, step.stack, step.subject, step.age_ns, step.sent,
                                 step.received, step.times, is_line ? std::move(step.text) : ""});
  }
  return trace;
}

std::map<std::pair<std::string, std::string>, std::set<uint64_t>> Tracer::OpenedSockets(bool is_relayed) const {
  std::map<std::pair<std::string, std::string>, std::set<uint64_t>> sockets;
  for (const Noted& step : Paired(is_relayed))
    if (step.kind == StepKind::kConnect && !step.peer.empty()) sockets[{step.node, step.peer}].insert(step.file);
  return sockets;
}

}  // namespace csnake::runner
