// config/soaks/metrics.h — the name of a Prometheus metric with its labels, as csnake.yml selects it and as a page lists it.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace csnake::config {

struct Label {
  std::string name;
  std::string relation;  // =, !=, =~ or !~.
  std::string value;

  auto operator<=>(const Label&) const = default;
};

struct Metric {
  std::string name = {};
  std::vector<Label> labels = {};  // Sorted.

  bool operator==(const Metric&) const = default;
};

// Removes `name{label="value",...}` from the front of `text`. Absent: the text has another form.
std::optional<Metric> TakeMetric(std::string_view& text);

}  // namespace csnake::config
