// runner/intercept/relay/node.h — a server or the load, and the link from one to another.
#pragma once

#include <algorithm>
#include <cstdio>
#include <memory>
#include <string>

#include "runner/intercept/relay/page.h"

namespace csnake::relay {

inline int64_t Larger(int64_t one, int64_t other) { return one > other ? one : other; }
inline int64_t Smaller(int64_t one, int64_t other) { return one < other ? one : other; }

inline bool HasLinkFault(const Settings& settings) {
  return settings.link_ns > 0 || settings.delay_ns > 0 ||
         std::ranges::count(settings.cut_to, true) + std::ranges::count(settings.resets, true) > 0 ||
         std::ranges::contains(settings.forgets_accepted, true) || std::ranges::contains(settings.forgets_opened, true);
}

struct Node {
  Counts& counts() const { return page->counts[number]; }

  // Tells csnake that faults do not reach all of this node. The first reason stays.
  void Miss(const char* because) const {
    if (page->has_missed) return;
    page->missed_node = number;
    snprintf(page->missed_because, sizeof page->missed_because, "%s", because);
    page->has_missed = true;
  }

  bool Owns(const std::string& path) const { return !folder.empty() && path.starts_with(folder); }
  bool HasLinkFault() const { return relay::HasLinkFault(settings); }
  bool HadLinkFault() const { return relay::HasLinkFault(before); }
  bool HasNewBandwidth() const { return settings.link_ns != before.link_ns; }
  bool HasNewDisk() const { return settings.is_stalled != before.is_stalled || settings.disk_ns != before.disk_ns; }

  void ReadSettings() {
    before = settings;
    settings = page->settings[number];
    if (HasNewBandwidth()) sent_ns = received_ns = 0;
    if (disk && HasNewDisk()) csnake_disk_restart(disk.get());
  }

  Page* page = nullptr;
  size_t number = 0;
  std::string folder = {};  // Its {dir}, without links and with a slash at its end; empty unless it is a server.
  Settings settings = {}, before = {};     // `before` the last change of any node.
  int64_t sent_ns = 0, received_ns = 0;    // Until when the two directions are busy.
  std::unique_ptr<csnake_disk> disk = {};  // Null until it has used its disk.
};

struct Link {
  Link Back() const { return {to, from}; }
  bool IsCut() const { return from->settings.cut_to[to->number]; }
  bool Resets() const { return from->settings.resets[to->number]; }
  bool HasNewBandwidth() const { return from->HasNewBandwidth() || to->HasNewBandwidth(); }
  int64_t DelayNs() const { return Larger(from->settings.delay_ns, to->settings.delay_ns); }
  int64_t EachNs() const { return Larger(from->settings.link_ns, to->settings.link_ns); }
  bool HasFault() const { return from != to && (IsCut() || EachNs() > 0 || DelayNs() > 0); }
  int64_t FreeNs() const { return Larger(from->sent_ns, to->received_ns); }

  void Note(Bypass bypass) const { from->counts().bypasses[to->number] |= bypass; }
  void Count(std::atomic<uint64_t> Counts::* count, uint64_t more = 1) const {
    from->counts().*count += more;
    to->counts().*count += more;
  }

  // Counts a piece, and returns when the bandwidth has let it pass. The delay comes after that.
  int64_t Carry(int64_t bytes, int64_t now_ns) const {
    Count(&Counts::bytes, static_cast<uint64_t>(bytes));
    from->counts().sent_bytes += static_cast<uint64_t>(bytes);
    Count(&Counts::pieces);
    if (EachNs() > 0 || DelayNs() > 0) Count(&Counts::paid);
    from->sent_ns = Larger(from->sent_ns, now_ns) + csnake_disk_cost(bytes, from->settings.link_ns);
    to->received_ns = Larger(to->received_ns, now_ns) + csnake_disk_cost(bytes, to->settings.link_ns);
    return FreeNs();
  }

  Node* from = nullptr;
  Node* to = nullptr;
};

}  // namespace csnake::relay
