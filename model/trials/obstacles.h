// model/trials/obstacles.h — what keeps a stress from the servers of a soak.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "model/runs/activity.h"

namespace csnake::model {

struct Obstacles {
  std::map<std::string, std::string> unseen = {};  // By server: why its calls bypass the activity library.
  std::string no_relay = {};                       // Why this machine cannot run the relay; empty: it can.

  // Empty: the server is seen. kAllServers stands for any server.
  std::string WhyUnseen(std::string_view server) const {
    const auto found = server == kAllServers ? unseen.begin() : unseen.find(std::string(server));
    return found == unseen.end() ? "" : found->second;
  }
  void Add(const Obstacles& more) {
    unseen.insert(more.unseen.begin(), more.unseen.end());
    if (no_relay.empty()) no_relay = more.no_relay;
  }
  bool operator==(const Obstacles&) const = default;
};

}  // namespace csnake::model
