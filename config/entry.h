// config/entry.h — one entry of a list in csnake.yml, read key by key. Private to config/.
//
//   YAML node => Entry => Text("name", ...), Texts("run", ...), ... => End(): what was wrong first, with its place
//
// After the first mistake nothing more is read, so a reader needs no check between two keys.
#pragma once

#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "config/lists.h"

namespace csnake::config {

class Entry {
 public:
  // `where` stands in messages: "soaks". `known`: the keys that there are.
  Entry(const Config& config, const input::Node& node, std::string_view where, std::span<const std::string_view> known);

  bool Has(const char* key) const;                              // False after a mistake.
  input::Node At(const char* key) const { return node_[key]; }  // Only of what it has.

  // An absent key leaves `out` as it is.
  void Text(const char* key, std::string& out);
  void Texts(const char* key, std::vector<std::string>& out);  // One value is a list of one.
  void Texts(const std::string& label, const input::Node& value, std::vector<std::string>& out);
  void Commands(const char* key, std::vector<std::vector<std::string>>& out);  // One command is a list of one.
  void Variables(const char* key, std::map<std::string, std::string>& out);    // Of an environment.
  void Pattern(const char* key, std::string& out);                             // A regular expression.
  void Cpus(int& out);
  // Names and values of a map, in its order. `example` shows one.
  std::vector<std::pair<std::string, input::Node>> Members(const char* key, std::string_view example);

  // The whole entry, the value of one of its keys, or something in it is wrong.
  void Complain(const std::string& what) { Complain(node_, what); }
  void Complain(const char* key, const std::string& what) { Complain(node_[key], key + (": " + what)); }
  void Complain(const input::Node& at, const std::string& what);

  void Take(const Entry& part) { good_ = part.good_; }  // A map within this entry, and what was wrong in it.
  void Take(const model::Result<void>& part) { good_ = good_ ? part : good_; }

  const model::Result<void>& End() const { return good_; }

 private:
  const Config& config_;
  const input::Node node_;
  std::string where_;
  model::Result<void> good_;
};

// Reads a list of entries, each with `read`. Names that they have must differ.
template <typename Item>
model::Result<void> ReadEntries(const Config& config, const input::Node& node, std::string_view key,
                                model::Result<Item> (*read)(const Config&, const input::Node&),
                                std::vector<Item>& out) {
  if (!node.IsSequence())
    return At(config, node.Mark(), std::string(key) + ": expected a list, one entry after a dash");
  std::set<std::string> names;
  for (const input::Node& child : node.Items()) {
    auto item = read(config, child);
    if (!item) return std::unexpected(item.error());
    if constexpr (requires { item->name; })
      if (!item->name.empty() && !names.insert(item->name).second)
        return At(config, child["name"].Mark(),
                  std::string(key) + ": the name \"" + item->name + "\" is given twice; names must be unique");
    out.push_back(*std::move(item));
  }
  return {};
}

// `tests` (tests.cc) and `soaks` (soaks.cc).
model::Result<Test> ReadTest(const Config& config, const input::Node& node);
model::Result<Soak> ReadSoak(const Config& config, const input::Node& node);
// `health` of a soak whose `run` and `vary` are read (health.cc).
void ReadHealth(const Config& config, Entry& entry, Soak& soak);
Scrape ReadScrape(const Config& config, Entry& entry, bool sums);  // `sums` is the default (prometheus.cc).
bool HasOneNumber(std::string_view pattern);
void ReadSignals(const Config& config, Entry& entry, Soak& soak);    // After its `health` (signals.cc).
void ReadFiles(const Config& config, Entry& entry, Server& server);  // In server_files.cc.
void ReadTimeouts(const Config& config, Entry& entry, Soak& soak);   // In timeouts.cc.
void ReadScales(Entry& entry, Soak& soak);                           // After its `vary` and `conditions` (scales.cc).

}  // namespace csnake::config
