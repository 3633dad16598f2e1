#include "config/soaks/builds.h"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>

#include "config/entry.h"
#include "config/placeholders.h"
#include "config/soaks/soak_texts.h"

namespace csnake::config {
namespace {

constexpr char kBuild[] = "build";

void FillBuild(const std::string& value, Soak& soak) {
  for (const SoakText& one : TextsOf(soak)) {
    auto& text = const_cast<std::string&>(*one.text);  // It lies in `soak`.
    text = FillOnly(text, kBuild, value);
  }
}

}  // namespace

void ReadBuilds(const Config& config, Entry& entry, Soak& soak) {
  constexpr std::array<std::string_view, 2> kBuildKeys = {"current", "previous"};
  if (!entry.Has("builds") || !entry.End()) return;
  Entry builds(config, entry.At("builds"), "builds", kBuildKeys);
  std::string current, previous;
  builds.Text("current", current);
  builds.Text("previous", previous);
  if (current.empty() || previous.empty()) builds.Complain("needs both, as in {current: build, previous: /opt/1.4}");
  entry.Take(builds);
  if (soak.scales.contains(kBuild) ||
      std::ranges::any_of(soak.vary, [](const auto& one) { return one.first == kBuild; }))
    entry.Complain("builds", "{build} is a setting or a scale already; give that another name");
  Soak old = soak;
  FillBuild(previous, old);
  FillBuild(current, soak);
  for (Server& server : old.servers)
    for (const auto& [name, value] : old.env)
      if (value != soak.env.at(name)) server.env.emplace(name, value);
  if (old.servers == soak.servers)
    entry.Complain("builds", current == previous ? "current and previous are the same"
                                                 : "no server uses it; write {build} in its command or in env");
  soak.other_build = std::move(old.servers);
}

const Server* InOtherBuild(const Soak& soak, const Server& server) {
  const auto other = std::ranges::find(soak.other_build, server.name, &Server::name);
  return other == soak.other_build.end() || *other == server ? nullptr : &*other;
}

Soak WithOtherBuild(Soak soak) {
  std::swap(soak.servers, soak.other_build);
  return soak;
}

}  // namespace csnake::config
