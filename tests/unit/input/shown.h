// tests/unit/input/shown.h — what the reader made of a text, on one line.
#pragma once

#include <string>

#include "config/input/node.h"
#include "model/status.h"

namespace csnake::input {

// {key=value,list=[a,b],nothing=~}
inline std::string Shown(const Node& node) {
  if (node.IsNull()) return "~";
  if (node.IsScalar()) return node.Scalar();
  std::string text;
  for (const Node& item : node.Items()) text += "," + Shown(item);
  for (const auto& [key, value] : node.Members()) text += "," + key.Scalar() + "=" + Shown(value);
  text.erase(0, 1);
  return node.IsMap() ? "{" + text + "}" : "[" + text + "]";
}

// The tree, or the message.
inline std::string Shown(const model::Result<Node>& read) { return read ? Shown(*read) : read.error().message; }

}  // namespace csnake::input
