#include "store/spool/server_traces.h"

#include <algorithm>
#include <limits>
#include <map>
#include <set>
#include <utility>

namespace csnake::store {
namespace {

constexpr size_t kServersMax = 16;  // A trace has some 10 kB, and a test may fork hundreds of times.
constexpr int64_t kNever = std::numeric_limits<int64_t>::max();

int64_t FirstNs(const ProcessCounts& process, model::SiteId site) {
  int64_t first_ns = kNever;
  for (const Counted& one : process.counted)
    if (one.site == site) first_ns = std::min(first_ns, one.first_ns);
  return first_ns;
}

// Null if the process has none.
const Counted* MainLoopOf(const ProcessCounts& process) {
  const Counted* longest = nullptr;
  int64_t end_ns = process.start_ns;
  const auto span_ns = [](const Counted* one) { return one != nullptr ? one->last_ns - one->first_ns : 0; };
  for (const Counted& one : process.counted) {
    end_ns = std::max(end_ns, one.last_ns);
    if (one.is_one_loop && span_ns(&one) > span_ns(longest)) longest = &one;
  }
  return process.may_be_server && 2 * span_ns(longest) > end_ns - process.start_ns ? longest : nullptr;
}

model::ServerTrace TraceOf(const ProcessCounts& process, int64_t started_ns,
                           const std::map<model::SiteId, int64_t>& firsts) {
  std::set<model::SiteId> sites, reached_first;
  for (const Counted& one : process.counted) {
    if (one.last_ns >= started_ns) sites.insert(one.site);
    if (one.first_ns >= started_ns && one.first_ns == firsts.at(one.site)) reached_first.insert(one.site);
  }
  return {
      .id = {}, .sites = {sites.begin(), sites.end()}, .reached_first = {reached_first.begin(), reached_first.end()}};
}

}  // namespace

std::vector<model::ServerTrace> ServerTracesOf(std::span<const ProcessCounts> processes) {
  std::map<model::SiteId, int64_t> firsts;
  for (const ProcessCounts& process : processes)
    for (const Counted& one : process.counted) {
      int64_t& first_ns = firsts.try_emplace(one.site, kNever).first->second;
      first_ns = std::min(first_ns, one.first_ns);
    }
  std::vector<std::pair<int64_t, model::ServerTrace>> servers;  // Each with the end of its start-up.
  for (const ProcessCounts& process : processes)
    if (const Counted* loop = MainLoopOf(process)) {
      const int64_t started_ns = FirstNs(process, loop->site);
      servers.emplace_back(started_ns, TraceOf(process, started_ns, firsts)).second.id.main_loop = loop->site;
    }
  std::ranges::stable_sort(servers, {}, [](const auto& one) { return -std::ssize(one.second.sites); });
  servers.resize(std::min(servers.size(), kServersMax));
  std::ranges::stable_sort(servers, {}, [](const auto& one) { return one.first; });
  std::vector<model::ServerTrace> traces;
  for (auto& [started_ns, trace] : servers) {
    // The runtime counts every process that enters the loop, also one for which it is not the main loop.
    trace.id.number = 1 + std::ranges::count_if(processes, [&](const ProcessCounts& other) {
                        return FirstNs(other, trace.id.main_loop) < started_ns;
                      });
    traces.push_back(std::move(trace));
  }
  return traces;
}

}  // namespace csnake::store
