#include "runner/examine/connections.h"

#include <algorithm>
#include <deque>
#include <optional>
#include <unordered_map>
#include <utility>

namespace csnake::runner {
namespace {

using model::StepKind;

// Each thread has a clock of its own in simulated time, so an accept may be noted a little before its connect.
constexpr int64_t kSkewNs = 20'000'000;

struct Connection {
  const Noted* connect = nullptr;
  const Noted* accept = nullptr;
  std::optional<int64_t> given_up_ns = {};  // By the end that opened it.
  bool is_closed = false;
};

class Pairing {
 public:
  Pairing(std::span<const Noted> steps, bool is_relayed) : is_relayed_(is_relayed) {
    for (const Noted& step : steps) {
      if (step.kind == StepKind::kConnect) {
        by_socket_[step.file] = &all_.emplace_back(&step);
        waiting_[KeyOf(step)].push_back(&all_.back());
      } else if (Connection* known = Of(step); known != nullptr && !known->given_up_ns) {
        if (step.kind == StepKind::kClose || step.kind == StepKind::kClosed || step.kind == StepKind::kError)
          known->given_up_ns = step.at_ns;
      }
    }
    for (const Noted& step : steps)
      if (step.kind == StepKind::kAccept) Accept(step);
  }

  Connection* Of(const Noted& step) {
    const auto found = by_socket_.find(step.file);
    return step.kind == StepKind::kLog || found == by_socket_.end() ? nullptr : found->second;
  }

 private:
  using Key = std::pair<uint32_t, uint32_t>;

  Key KeyOf(const Noted& step) const {
    const auto [host, port] = step.server;
    return port == 0 ? Key(host, step.client) : Key(port, is_relayed_ ? 0 : step.client);
  }

  // A port of TCP is used again only after its connection has ended. Where only the order tells, a connection that was
  // given up may never have reached the server.
  bool IsStale(const std::deque<Connection*>& queue, const Noted& accept) const {
    if (accept.server.second == 0) return false;
    if (is_relayed_) return queue.front()->given_up_ns.value_or(INT64_MAX) < accept.at_ns - kSkewNs;
    return queue.size() > 1 && queue[1]->connect->at_ns <= accept.at_ns + kSkewNs;
  }

  void Accept(const Noted& step) {
    std::deque<Connection*>& queue = waiting_[KeyOf(step)];
    while (!queue.empty() && IsStale(queue, step)) queue.pop_front();
    const bool is_paired = !queue.empty() && queue.front()->connect->at_ns <= step.at_ns + kSkewNs;
    Connection* const connection = is_paired ? queue.front() : &all_.emplace_back();
    if (is_paired) queue.pop_front();
    connection->accept = &step;
    by_socket_[step.file] = connection;
  }

  bool is_relayed_;
  std::deque<Connection> all_;
  std::unordered_map<uint64_t, Connection*> by_socket_;
  std::map<Key, std::deque<Connection*>> waiting_;
};

}  // namespace

void PairConnections(std::span<Noted> steps, const std::map<uint32_t, std::string>& owners, bool is_relayed) {
  std::map<std::pair<uint32_t, uint32_t>, std::string> acceptors;
  for (const Noted& step : steps)
    if (step.kind == StepKind::kAccept) acceptors[step.server] = step.node;
  const auto owner_of = [&](const Noted& step) {
    if (const auto exact = acceptors.find(step.server); exact != acceptors.end()) return exact->second;
    const auto owner = owners.find(step.server.second);
    return owner == owners.end() ? "" : owner->second;
  };
  Pairing pairing(steps, is_relayed);
  for (Noted& step : steps) {
    Connection* const connection = pairing.Of(step);
    if (connection == nullptr) {
      if (step.file == 0 && step.server.first != 0) step.peer = owner_of(step);
      continue;
    }
    const Noted& first = connection->connect != nullptr ? *connection->connect : *connection->accept;
    if (connection->connect != nullptr)
      step.peer = step.file != first.file         ? first.node
                  : connection->accept != nullptr ? connection->accept->node
                                                  : owner_of(first);
    step.subject = first.file;
    step.age_ns = std::max<int64_t>(0, step.at_ns - first.at_ns);
    if (step.kind == StepKind::kClose && std::exchange(connection->is_closed, true)) {
      step.kind = StepKind::kClosed;
      step.text.clear();
    }
  }
}

}  // namespace csnake::runner
