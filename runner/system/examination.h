// runner/system/examination.h — what a diagnosis can see of a running instance, and the remedies that it can apply.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "model/status.h"
#include "model/trials/trace.h"

namespace csnake::runner {

class ProcessTree;
class SoakCommands;
class SoakLoad;
class SoakServers;
class Tracer;
struct SocketState;

// Threads: one at a time.
class Examination {
 public:
  // All arguments outlive it.
  Examination(Tracer& tracer, const SoakCommands& commands, SoakServers& servers, SoakLoad& load, ProcessTree& system)
      : tracer_(tracer), commands_(commands), servers_(servers), load_(load), system_(system) {}

  void Look();  // Before the output is freed.
  model::Trace Read();
  // It leaves `signals` empty. Simulated time stands meanwhile. Call it only after the instance's verdict.
  // With `follows`, programs that bypass the trace library are followed from then on, until EndSampling(). That slows them.
  model::InstanceSample Sample(bool follows);
  int64_t unfollowed_ns() const { return unfollowed_ns_; }  // For so long the samples have interrupted that.
  void EndSampling();
  std::map<pid_t, std::string> NodesOfProcesses();
  const std::string& directory() const;  // Of the run.

  // Finish() ends a remedy that has a length. The message of an error is a clause.
  // Errors: kNotFound  no such connection is open now; kUnavailable  the kernel refuses it.
  model::Result<void> Begin(const model::Remedy& remedy);
  void Finish(const model::Remedy& remedy);

 private:
  using Links = std::map<std::pair<std::string, std::string>, std::map<pid_t, std::set<uint64_t>>>;

  void NoteProcesses();
  void SampleStacks(pid_t process, const std::string& node, bool follows, model::NodeSample& sample);
  Links OpenLinks(const std::map<pid_t, std::string>& nodes, const std::map<uint64_t, SocketState>& table);
  model::Result<void> Reset(const model::Remedy& remedy);
  bool IsRelayed() const;

  Tracer& tracer_;
  const SoakCommands& commands_;
  SoakServers& servers_;
  SoakLoad& load_;
  ProcessTree& system_;
  int64_t processes_due_ns_ = 0, unfollowed_ns_ = 0;
  std::chrono::steady_clock::time_point list_due_;
  std::map<std::string, std::string> why_unseen_;  // By each program that was sampled. Empty: its calls are seen.
};

}  // namespace csnake::runner
