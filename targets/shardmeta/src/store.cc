#include "store.h"

#include <type_traits>
#include <utility>

#include "fixed.h"

namespace shardmeta {

namespace {

std::size_t units(const Request& request) {
  const auto* append = std::get_if<AppendRequest>(&request);
  return append == nullptr ? 1 : append->entries.size();
}

}  // namespace

Store::Store(NodeId id, NodeId meta, const StoreOptions& options, Transport& transport)
    : id_(id),
      meta_(meta),
      options_(options),
      transport_(transport),
      load_(std::make_shared<std::atomic<std::size_t>>(0)),
      control_(std::make_shared<Executor>()),
      engine_(options.engine, control_),
      rpc_(transport, id, control_) {
  transport_.attach(id_, *this);
  control_->every(options_.replica.tick, [this] { tick(); });
}

Store::~Store() {
  leave();
  engine_.stop();
}

void Store::leave() {
  transport_.detach(id_);
  control_->stop();
}

ErrorCode Store::admit(const Request& request) const {
  if (std::holds_alternative<ConfigureRequest>(request)) return ErrorCode::kOk;  // few, and must not be missed
  // Fixed: heartbeats are let in, however full the queue is.
  if constexpr (kFixed) {
    if (std::holds_alternative<HeartbeatRequest>(request)) return ErrorCode::kOk;
  }
  if (load_->load() >= options_.queue_limit) {  // [truth: QUEUE_LIMIT]
    return ErrorCode::kOverloaded;  // [truth: QUEUE_FULL]
  }
  return ErrorCode::kOk;
}

void Store::deliver(Request request, Responder respond) {
  if (const ErrorCode code = admit(request); code != ErrorCode::kOk) return respond(code);
  // The place in the queue is free again when the last copy of the responder has gone.
  const std::size_t size = units(request);
  load_->fetch_add(size);
  std::shared_ptr<void> place(nullptr, [load = load_, size](void*) { load->fetch_sub(size); });
  Responder answer = [respond = std::move(respond), place = std::move(place)](Result<Reply> reply) {
    respond(std::move(reply));
  };
  control_->post([this, request = std::move(request), answer = std::move(answer)]() mutable {
    std::visit([&](auto& message) { handle(std::move(message), std::move(answer)); }, request);
  });
}

void Store::describe(std::function<void(std::vector<ReplicaStatus>)> done) {
  control_->post([this, done = std::move(done)] { done(statuses()); });
}

void Store::tick() {
  for (const auto& [region, replica] : replicas_) replica->tick();
  if (++ticks_ % options_.report_ticks != 0) return;
  rpc_.call(meta_, ReportRequest{id_, statuses()}, std::chrono::seconds(1), [](const Result<ReportReply>&) {});
}

std::vector<ReplicaStatus> Store::statuses() const {
  std::vector<ReplicaStatus> all;
  for (const auto& [region, replica] : replicas_) all.push_back(replica->status());
  return all;
}

std::shared_ptr<Replica> Store::find(RegionId region) const {
  const auto replica = replicas_.find(region);
  return replica == replicas_.end() ? nullptr : replica->second;
}

template <class Message>
void Store::handle(Message message, Responder respond) {
  if constexpr (std::is_same_v<Message, ConfigureRequest>) {
    configure(message.config);
    respond(Reply(ConfigureReply{}));
  } else if constexpr (std::is_same_v<Message, ReportRequest> || std::is_same_v<Message, RoutesRequest>) {
    respond(ErrorCode::kInvalidArgument);  // for the metadata service
  } else {
    const std::shared_ptr<Replica> replica = find(message.region);
    if (replica == nullptr) return respond(ErrorCode::kNoSuchRegion);
    if constexpr (std::is_same_v<Message, ReadRequest>) replica->read(std::move(message), std::move(respond));
    if constexpr (std::is_same_v<Message, WriteRequest>) replica->write(std::move(message), std::move(respond));
    if constexpr (std::is_same_v<Message, AppendRequest>) replica->on_append(std::move(message), std::move(respond));
    if constexpr (std::is_same_v<Message, HeartbeatRequest>) replica->on_heartbeat(message, respond);
    if constexpr (std::is_same_v<Message, VoteRequest>) replica->on_vote(message, respond);
    if constexpr (std::is_same_v<Message, CopyRequest>) replica->on_copy(message, std::move(respond));
  }
}

void Store::configure(const RegionConfig& config) {
  const std::shared_ptr<Replica> replica = find(config.region);
  if (!config.is_member(id_)) {
    if (replica == nullptr || config.epoch <= replica->epoch()) return;
    replica->retire();
    replicas_.erase(config.region);
    engine_.drop(config.region);
  } else if (replica != nullptr) {
    replica->configure(config);
  } else {
    const auto added = std::make_shared<Replica>(config, id_, options_.replica, engine_, rpc_);
    replicas_.emplace(config.region, added);
    added->start();
  }
}

}  // namespace shardmeta
