// report/explorer/api/api.h — answers requests, from the campaign as it was read last.
//
//   ReadSnapshot() => Show()          server/ => Answer() => answers.h
//   progress       => SetLive()
//
// The addresses and the form of their answers stand in openapi.yaml; the page (web/) is written against the same file.
//
// Threads: all calls may run concurrently.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "report/explorer/api/request.h"
#include "report/explorer/api/snapshot.h"

namespace csnake::explorer {

class TriageFile;

struct ApiOptions {
  std::string page = {};  // HTML.
  Access access = {};
  Conclusions conclusions = {};
  std::shared_ptr<TriageFile> triage = {};  // Absent: there are no decisions, and none can be made.
  bool read_only = false;                   // Decisions are shown and not changed.
};

class Api {
 public:
  Api(ApiOptions options, std::shared_ptr<const Snapshot> snapshot);

  // From now on this is what is answered.
  void Show(std::shared_ptr<const Snapshot> snapshot);
  // What new listeners to /api/live are told first: a Live object of openapi.yaml.
  void SetLive(std::string live);

  Response Answer(const Request& request);

 private:
  // Answers about everything are large and asked for by every tab: made once.
  struct Made {
    std::shared_ptr<const std::string> body = {};
    uint64_t decisions = 0;  // Changes with them, where they are part of it.
  };
  struct Shown {
    std::shared_ptr<const Snapshot> snapshot;
    std::mutex mutex;
    std::map<std::string, Made> made;  // By the last word of the address.
  };
  std::shared_ptr<Shown> Now();
  Response Change(const Target& target, const std::string& body);
  Response AnswerAll(const std::string& name);
  Response AnswerOne(const Target& target);

  const ApiOptions options_;
  std::mutex mutex_;  // Both below.
  std::shared_ptr<Shown> shown_;
  std::string live_;
};

}  // namespace csnake::explorer
