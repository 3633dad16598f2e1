#include "store/campaign/internal/convert_fault.h"

namespace csnake::store {

void Put(const model::Fault& fault, schema::Fault& out) {
  out.set_site(fault.site.value);
  out.set_kind(static_cast<uint32_t>(fault.kind));
  out.set_value(fault.value);
}

bool Take(const schema::Fault& stored, model::Fault& out) {
  out = {model::SiteId{stored.site()}, static_cast<model::Kind>(stored.kind()), static_cast<uint8_t>(stored.value())};
  return model::ToName(out.kind) != "unknown";
}

void Put(const model::ServerId& server, schema::ServerId& out) {
  out.set_main_loop(server.main_loop.value);
  out.set_number(server.number);
}

model::ServerId Take(const schema::ServerId& stored) { return {model::SiteId{stored.main_loop()}, stored.number()}; }

void Put(const model::Dose& dose, schema::Dose& out) {
  out.set_first_hit(dose.first_hit);
  out.set_hits(dose.hits);
  out.set_delay_ns(dose.delay_ns);
  out.set_total_ns(dose.total_ns);
  if (dose.server.number > 0) Put(dose.server, *out.mutable_server());
}

model::Dose Take(const schema::Dose& stored) {
  return {stored.first_hit(), stored.hits(), stored.delay_ns(), stored.total_ns(), Take(stored.server())};
}

void Put(const std::vector<model::LocalState>& states, States& out) {
  for (const model::LocalState& state : states) {
    schema::State& stored = *out.Add();
    for (const model::LocalFrame& frame : state.frames) {
      stored.add_function(frame.function.value);
      stored.add_seen(frame.seen);
      stored.add_taken(frame.taken);
    }
  }
}

bool Take(const States& stored, std::vector<model::LocalState>& out) {
  out.reserve(out.size() + static_cast<size_t>(stored.size()));
  for (const schema::State& from : stored) {
    model::LocalState& state = out.emplace_back();
    const int frames = static_cast<int>(state.frames.size());
    if (from.function_size() != frames || from.seen_size() != frames || from.taken_size() != frames) return false;
    const uint64_t *function = from.function().data(), *seen = from.seen().data(), *taken = from.taken().data();
    for (size_t i = 0; i < state.frames.size(); ++i)
      state.frames[i] = {model::FunctionId{function[i]}, seen[i], taken[i]};
  }
  return true;
}

}  // namespace csnake::store
