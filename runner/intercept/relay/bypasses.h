// runner/intercept/relay/bypasses.h — finds the ways in which nodes reach each other past the relay.
//
// It asks the kernel for the nodes' open sockets when the first fault of a link begins and when the last one ends, so
// it does not depend on which calls the relay has seen. What a node did before the first fault is forgotten.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "runner/intercept/relay/call.h"

namespace csnake::relay {

class Bypasses {
 public:
  Bypasses(std::vector<Node>& nodes, const std::map<uint64_t, Caller>& callers) : nodes_(nodes), callers_(callers) {}

  // The socket bypasses the relay now, and for as long as it stays open.
  void Note(ino_t socket, Link link, Bypass bypass);
  void Obey();  // After a change of the settings.

 private:
  struct Socket {
    Node* node;
    std::string protocol;
  };
  std::map<ino_t, Socket> Survey();
  void FindDirectStreams(const std::map<ino_t, Socket>& open) const;

  std::vector<Node>& nodes_;
  const std::map<uint64_t, Caller>& callers_;
  std::map<ino_t, std::pair<Link, Bypass>> noted_;
  size_t survey_at_ = 0;  // A size of `noted_`.
};

}  // namespace csnake::relay
