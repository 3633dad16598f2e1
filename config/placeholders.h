// config/placeholders.h — `{name}` in commands that csnake.yml gives.
//
//   "--replicas={replicas}" + {replicas: 3} => Fill() => "--replicas=3"
//
// A name is a letter or `_`, then letters, digits, `_` and `-`. Everything else in braces stands for itself, and so
// does `${name}`, which belongs to the shell. `{kind:name}` is replaced only where it has a value, as `{port:primary}`
// has in a soak with servers. `{literal:name}` gives `{name}`.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace csnake::config {

bool IsName(std::string_view text);

// The names in `text`, in their order.
std::vector<std::string> PlaceholdersIn(std::string_view text);
// The same of `{kind:name}`.
std::vector<std::string> NamesIn(std::string_view text, std::string_view kind);

// Replaces those that have a value. What a value says is not looked at again.
std::string Fill(std::string_view text, const std::map<std::string, std::string>& values);
// Fills one placeholder, and leaves all others for a later Fill().
std::string FillOnly(std::string_view text, std::string_view wanted, std::string_view value);

}  // namespace csnake::config
