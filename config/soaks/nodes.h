// config/soaks/nodes.h — equal nodes of a cluster, which csnake.yml writes once. Private to config/.
//
//   a soak with {name: m, count: 3} => Nodes => the same soak as if m1, m2 and m3 were written out
//
// Each value keeps its place in the file, so the readers of a soak need not know of groups. A soak without a `count`
// stays as it is. docs/soaks.md#nodes has the keys and placeholders.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "config/lists.h"

namespace csnake::config {

class Members {
 public:
  Members(const Config& config, const input::Node& soak);

  const input::Node& soak() const { return soak_; }
  const model::Result<void>& good() const { return good_; }  // The first mistake.

  // Gives the servers that were read from soak() their groups, and fills their templates.
  model::Result<void> Complete(std::vector<Server>& servers);

 private:
  struct Member {
    std::string group = {};  // Empty: the text belongs to no node.
    size_t index = 0;
    bool is_listed = false;  // By {each:...} or {all:...}.

    std::string Name() const { return group + std::to_string(index); }
  };

  void ReadGroup(const input::Node& entry);
  void CheckNames();
  input::Node ServerOf(const input::Node& entry, const Member& member);
  std::vector<input::Node> AfterOf(const input::Node& after, const Member& member);
  input::Node Filled(const input::Node& node, const Member& member);
  std::string Filled(std::string_view text, const Member& member);
  std::string ListIn(std::string_view text, size_t open, size_t close);
  std::vector<std::string> Listed(std::string_view group, std::string_view text);
  void Spend(size_t bytes);
  void Complain(const input::Node& at, const std::string& what);

  const Config& config_;
  input::Node soak_;
  std::map<std::string, size_t> counts_;  // By group.
  std::vector<Member> servers_;
  input::Node at_;    // What is being filled,
  std::string file_;  // and the name of its file, if it is one.
  size_t bytes_ = 0;
  model::Result<void> good_;
};

}  // namespace csnake::config
