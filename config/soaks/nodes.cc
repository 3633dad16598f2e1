#include "config/soaks/nodes.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <memory>
#include <utility>

#include "config/input/limits.h"
#include "config/nearest.h"
#include "config/placeholders.h"

namespace csnake::config {
namespace {

using input::Node;
using input::Value;

constexpr size_t kNowhere = std::string_view::npos;
constexpr std::string_view kEach = "{each:", kAll = "{all:";
constexpr std::array<std::string_view, 3> kOwn = {"index", "name", "port"};

Node Made(Value value) { return Node(std::make_shared<const Value>(std::move(value))); }
Node TextAt(const Node& at, std::string text) {
  return Made({.kind = Value::Kind::kScalar, .at = at.Mark(), .text = std::move(text)});
}
Node ListAt(const Node& at, std::vector<Node> items) {
  return Made({.kind = Value::Kind::kSequence, .at = at.Mark(), .items = std::move(items)});
}
Node MapAt(const Node& at, std::vector<input::Member> members) {
  return Made({.kind = Value::Kind::kMap, .at = at.Mark(), .members = std::move(members)});
}

// The keys of `over` replace those of `map`. Variables and files are replaced one by one.
Node Overlaid(const Node& map, const Node& over) {
  std::vector<input::Member> members;
  for (const input::Member& one : map.Members())
    if (!over[one.key.Scalar()]) members.push_back(one);
  for (const auto& [key, value] : over.Members()) {
    const bool merges = (key.Scalar() == "env" || key.Scalar() == "files") && value.IsMap() && map[key.Scalar()];
    members.push_back({key, merges ? Overlaid(map[key.Scalar()], value) : value});
  }
  return MapAt(map, std::move(members));
}

// Where the brace at `open` is closed.
size_t CloseOf(std::string_view text, size_t open) {
  size_t depth = 0;
  for (size_t at = open; at != kNowhere; at = text.find_first_of("{}", at + 1)) {
    depth = text[at] == '{' ? depth + 1 : depth - 1;
    if (depth == 0) return at;
  }
  return kNowhere;
}

// Takes a field and its colon from `rest`. Its first character may be a colon too.
std::string_view TakeField(std::string_view& rest) {
  const std::string_view field = rest.substr(0, rest.find(':', 1));
  rest.remove_prefix(std::min(rest.size(), field.size() + 1));
  return field;
}

}  // namespace

Members::Members(const Config& config, const Node& soak) : config_(config), soak_(soak) {
  const Node entries = soak["servers"];
  for (const Node& entry : entries.Items()) ReadGroup(entry);
  if (counts_.empty()) return;
  CheckNames();
  std::vector<Node> servers;
  for (const Node& entry : entries.Items()) {
    const std::string group = entry["count"] ? entry["name"].Scalar() : "";
    for (size_t index = 1; good_ && index <= (group.empty() ? 1 : counts_.at(group)); ++index)
      servers.push_back(ServerOf(entry, servers_.emplace_back(group, index)));
  }
  std::vector<input::Member> keys;
  for (const auto& [key, value] : soak.Members())
    keys.push_back({key, key.Scalar() == "servers" ? ListAt(value, servers) : Filled(value, {})});
  soak_ = MapAt(soak, std::move(keys));
}

void Members::ReadGroup(const Node& entry) {
  const Node count = entry["count"], first = entry["first"], name = entry["name"];
  if (first && !count) Complain(first, "servers: first: only an entry with a `count` has a first node");
  if (!count) return;
  const std::string& text = count.Scalar();
  size_t number = 0;
  if (std::from_chars(text.data(), text.data() + text.size(), number).ptr != text.data() + text.size() || number < 1 ||
      number > input::kServersMax)
    Complain(count, "servers: count: expected a whole number from 1 to " + std::to_string(input::kServersMax) +
                        (count.IsScalar() ? ", not \"" + input::Excerpt(text) + "\"" : ""));
  if (!IsName(name.Scalar()))
    Complain(name ? name : entry, "servers: an entry with a `count` needs a plain name: with m, its nodes are m1, m2");
  if (first && !first.IsMap())
    Complain(first, "servers: first: expected the keys in which the first node differs, such as {setup: [init]}");
  for (const std::string key : {"name", "count", "first"})
    if (first[key]) Complain(first[key], "servers: first: `" + key + "` belongs to the whole group");
  counts_[name.Scalar()] = number;
}

void Members::CheckNames() {
  const Node entries = soak_["servers"];
  for (const Node& entry : entries.Items()) {
    const std::string name = entry["name"].Scalar();
    for (size_t index = 1; good_ && index <= (entry["count"] ? counts_.at(name) : 1); ++index)
      if (const std::string own = entry["count"] ? Member{name, index}.Name() : name; counts_.contains(own))
        Complain(entry["name"], "servers: \"" + input::Excerpt(own) + "\" is the name of a server and of a group");
  }
  for (const std::string key : {"vary", "scales"})
    for (const std::string_view name : kOwn)
      if (const Node setting = soak_[key][name])
        Complain(setting, key + ": {" + std::string(name) + "} belongs to the nodes of a `count`; take another name");
}

Node Members::ServerOf(const Node& entry, const Member& member) {
  if (!entry.IsMap()) return entry;
  const Node whole = Filled(Overlaid(entry, member.index == 1 ? entry["first"] : Node()), member);
  std::vector<input::Member> keys;
  for (const auto& [key, value] : whole.Members()) {
    if (key.Scalar() == "name" && !member.group.empty())
      keys.push_back({key, TextAt(value, member.Name())});
    else if (key.Scalar() != "after" || (!value.IsScalar() && value.Items().empty()))
      keys.push_back({key, value});
    else if (std::vector<Node> after = AfterOf(value, member); !after.empty())
      keys.push_back({key, ListAt(value, std::move(after))});
  }
  return MapAt(entry, std::move(keys));
}

// Of its own group a node waits for the one before it, and never for itself.
std::vector<Node> Members::AfterOf(const Node& after, const Member& member) {
  std::vector<Node> names;
  for (const Node& item : after.IsScalar() ? std::span(&after, 1) : after.Items()) {
    const std::string& name = item.Scalar();
    if (!counts_.contains(name)) {
      if (member.group.empty() || name != member.Name()) names.push_back(item);
    } else if (name != member.group) {
      for (std::string& one : Listed(name, "{name}")) names.push_back(TextAt(item, std::move(one)));
    } else if (member.index > 1) {
      names.push_back(TextAt(item, Member{name, member.index - 1}.Name()));
    }
  }
  return names;
}

Node Members::Filled(const Node& node, const Member& member) {
  at_ = node;
  Spend(sizeof(Value));
  if (!good_ || node.IsNull()) return node;
  if (node.IsScalar()) return TextAt(node, Filled(node.Scalar(), member));
  std::vector<input::Member> members;
  for (const auto& [key, value] : node.Members()) members.push_back({Filled(key, member), Filled(value, member)});
  std::vector<Node> items;
  for (const Node& item : node.Items()) {
    std::string_view text = item.Scalar();
    if (!text.starts_with(kEach) || CloseOf(text, 0) != text.size() - 1) {
      items.push_back(Filled(item, member));
      continue;
    }
    at_ = item;
    text = text.substr(kEach.size(), text.size() - kEach.size() - 1);
    const std::string_view group = TakeField(text);
    for (std::string& word : Listed(group, text)) items.push_back(TextAt(item, std::move(word)));
  }
  return node.IsMap() ? MapAt(node, std::move(members)) : ListAt(node, std::move(items));
}

// Other placeholders stay, and so does `${name}`. What is inside them is filled: {port:{name}_peer}.
std::string Members::Filled(std::string_view text, const Member& member) {
  const std::string name = member.Name();
  std::map<std::string_view, std::string> values = {
      {"{index}", std::to_string(member.index)}, {"{name}", name}, {"{port}", "{port:" + name + "}"}};
  if (member.is_listed) values["{dir}"] = "{dir:" + name + "}";
  Spend(text.size());
  std::string filled;
  size_t done = 0;
  for (size_t open = text.find('{'); open != kNowhere && good_; open = text.find('{', std::max(done, open + 1))) {
    const std::string_view rest = text.substr(open);
    const auto own = std::ranges::find_if(values, [&](const auto& one) { return rest.starts_with(one.first); });
    const bool is_list = rest.starts_with(kEach) || rest.starts_with(kAll);
    if ((!is_list && own == values.end()) || (open > 0 && text[open - 1] == '$')) continue;
    const size_t close = CloseOf(text, open);
    if (close == kNowhere)
      Complain(at_, "\"" + input::Excerpt(rest) + "\" lacks a closing brace");
    else if (is_list && member.is_listed)
      Complain(at_, "\"" + input::Excerpt(rest) + "\" stands within another list of nodes");
    else if (!is_list && member.group.empty())
      Complain(at_, std::string(own->first) + " belongs to a node, so it needs a server with a `count`, or a list: " +
                        "{each:" + counts_.begin()->first + ":" + std::string(own->first) + "}");
    else
      filled.append(text.substr(done, open - done)).append(is_list ? ListIn(text, open, close) : own->second);
    Spend(name.size());
    done = close + 1;
  }
  return filled.append(text.substr(done));
}

// Each line of an {each:...} gets the indentation of the first.
std::string Members::ListIn(std::string_view text, size_t open, size_t close) {
  std::string_view rest = text.substr(open + 1, close - open - 1);
  const bool has_lines = TakeField(rest) == "each";
  const std::string_view group = TakeField(rest);
  std::string separator(has_lines ? "\n" : TakeField(rest));
  if (has_lines) {
    const size_t line = text.rfind('\n', open) + 1, end = text.find_first_not_of(" \t\r", close + 1);
    if (text.find_first_not_of(" \t", line) != open || (end != kNowhere && text[end] != '\n'))
      Complain(at_,
               "{each:...} is a whole word of a list or a whole line; within one, write {all:GROUP:SEPARATOR:TEXT}");
    separator += text.substr(line, open - line);
  } else if (std::ranges::any_of(separator, [](unsigned char c) { return c == '{' || (c >= '0' && c <= '9'); }) ||
             rest.starts_with("//") || IsName(separator)) {
    // An address has colons too, so its beginning would pass for the separator.
    Complain(at_, "\"" + input::Excerpt(separator) + "\" is no separator; write one as in {all:GROUP:,:TEXT}");
  }
  std::string list;
  for (const std::string& one : Listed(group, rest)) {
    Spend(separator.size());
    if (good_) list.append(list.empty() ? "" : separator).append(one);
  }
  return list;
}

std::vector<std::string> Members::Listed(std::string_view group, std::string_view text) {
  const auto count = counts_.find(std::string(group));
  std::vector<std::string> all;
  if (count == counts_.end()) {
    std::vector<std::string_view> known;
    known.reserve(counts_.size());
    for (const auto& one : counts_) known.emplace_back(one.first);
    Complain(at_, "no server with a `count` is named \"" + input::Excerpt(group) + "\"" + Suggestion(group, known));
    return all;
  }
  if (text.empty()) Complain(at_, "a list of nodes needs a text: {each:GROUP:TEXT} or {all:GROUP:SEPARATOR:TEXT}");
  Spend(count->second * sizeof(Value));
  for (size_t index = 1; good_ && index <= count->second; ++index)
    all.push_back(Filled(text, {count->first, index, true}));
  return all;
}

model::Result<void> Members::Complete(std::vector<Server>& servers) {
  const Node entries = soak_["servers"];
  for (size_t i = 0; i < std::min(servers.size(), servers_.size()); ++i) {
    servers[i].group = servers_[i].group;
    at_ = entries.Items()[i]["files"];
    for (auto& [name, text] : servers[i].files) {
      file_ = "files: " + name + ": ";
      text = Filled(text, servers_[i]);
    }
  }
  return good_;
}

void Members::Spend(size_t bytes) {
  bytes_ += bytes;
  if (bytes_ > input::kTextBytesMax)
    Complain(at_, "the soak is too large with all its nodes; the limit is " +
                      std::to_string(input::kTextBytesMax / input::kMebibyte) + " MiB");
}

void Members::Complain(const Node& at, const std::string& what) {
  if (good_) good_ = At(config_, at.Mark(), file_ + what);
}

}  // namespace csnake::config
