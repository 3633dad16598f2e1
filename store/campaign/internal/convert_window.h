// store/campaign/internal/convert_window.h — observation windows and dips to and from the schema.
#pragma once

#include <algorithm>

#include "model/trials/window.h"
#include "schema.pb.h"

namespace csnake::store {

inline void Put(const model::Window& window, schema::Window& out) {
  out.set_calm_ns(window.calm_ns);
  out.set_patience_ns(window.patience_ns);
  out.set_horizon_ns(window.horizon_ns);
  out.set_is_brief(window.is_brief);
}

inline bool Take(const schema::Window& stored, model::Window& out) {
  out = {stored.calm_ns(), stored.patience_ns(), stored.horizon_ns(), stored.is_brief()};
  return std::min({out.calm_ns, out.patience_ns, out.horizon_ns}) >= 0;
}

inline void Put(const model::Dips& dips, schema::Dips& out) {
  out.mutable_health()->Assign(dips.health.begin(), dips.health.end());
  out.mutable_signals()->Assign(dips.signals.begin(), dips.signals.end());
}

inline bool Take(const schema::Dips& stored, model::Dips& out) {
  if (stored.health_size() != model::kDipScales || stored.signals_size() != model::kDipScales) return false;
  std::ranges::copy(stored.health(), out.health.begin());
  std::ranges::copy(stored.signals(), out.signals.begin());
  return true;
}

}  // namespace csnake::store
