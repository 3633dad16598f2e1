// report/explorer/api/triage.h — decisions of people about findings, in the project's committed file.
//
//   csnake-triage.yml <=> store/committed/triage.h <=> Read(), Change() <=> the page
//
// Two browsers and an editor may change the file at once. A change names the revision of the decision that its user
// saw, and nothing is written when one of them is another now: no decision is lost without a word.
//
// Threads: all calls may run concurrently, also in several processes.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "report/explorer/api/request.h"
#include "report/explorer/api/values.h"
#include "store/committed/triage.h"

namespace csnake::explorer {

// Finding -> Triage of openapi.yaml.
using Decisions = std::map<std::string, Value>;
// Finding -> PastTriage[], newest first.
using Histories = std::map<std::string, Value>;

// The whole file before and after a commit.
struct TriageChange {
  std::string commit = {};
  std::string author = {};
  int64_t at_s = 0;  // Unix time.
  std::string before = {};
  std::string after = {};
};

struct TriageOptions {
  std::string path = {};    // Of the file; it need not exist.
  std::string name = {};    // As messages call it.
  std::string folder = {};  // The project's, which is locked during a change.
  std::function<model::Result<std::string>(const std::string& path)> read = {};
  // As `csnake triage` does: all of them, or none.
  std::function<model::Result<void>(std::span<const store::Change> changes)> write = {};
  std::function<std::vector<TriageChange>()> changes = {};  // Of version control, newest first; absent: there is none.
  std::function<std::string()> today = {};                  // "2027-01-31".
};

class TriageFile {
 public:
  explicit TriageFile(TriageOptions options) : options_(std::move(options)) {}

  // Errors: the file cannot be read, or makes no sense; the message names the place.
  model::Result<Decisions> Read() const;
  // What each commit decided otherwise, and who made it. Versions of the file that make no sense are passed over.
  Histories ReadHistory() const;
  // `body`: a TriageRequest of openapi.yaml. Writes all of its changes or none.
  Response Change(const std::string& body);

 private:
  Response ChangeLocked(const Value& changes);
  Value ToValue(const store::Decision& decision) const;

  const TriageOptions options_;
};

}  // namespace csnake::explorer
