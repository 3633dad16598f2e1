#include "config/input/node.h"

#include <algorithm>

namespace csnake::input {

std::unexpected<model::Error> At(const std::string& name, Position at, const std::string& what) {
  const std::string place = at.line == 0 ? "" : std::to_string(at.line) + ":" + std::to_string(at.column) + ":";
  return model::Fail(model::Code::kInvalidArgument, name + ":" + place + " " + what);
}

std::string Excerpt(std::string_view text) {
  constexpr size_t kShown = 80;
  size_t end = std::min({text.size(), text.find('\n'), kShown});
  while (end > 0 && end < text.size() && (text[end] & 0xC0) == 0x80) --end;  // A character stays whole.
  std::string shown;
  for (const char c : text.substr(0, end)) {
    constexpr std::string_view kDigits = "0123456789ABCDEF";
    const auto byte = static_cast<unsigned char>(c);
    shown += byte < ' ' ? std::string{'\\', 'x', kDigits[byte / 16], kDigits[byte % 16]} : std::string(1, c);
  }
  return shown + (end < text.size() ? "..." : "");
}

bool Node::IsNull() const { return value_ && value_->kind == Value::Kind::kNull; }
bool Node::IsScalar() const { return value_ && value_->kind == Value::Kind::kScalar; }
bool Node::IsSequence() const { return value_ && value_->kind == Value::Kind::kSequence; }
bool Node::IsMap() const { return value_ && value_->kind == Value::Kind::kMap; }
bool Node::HasAnchor() const { return value_ && value_->has_anchor; }

Position Node::Mark() const { return value_ ? value_->at : Position{}; }

const std::string& Node::Scalar() const {
  static const std::string kNone;
  return value_ ? value_->text : kNone;
}

std::span<const Node> Node::Items() const { return value_ ? value_->items : std::span<const Node>(); }
std::span<const Member> Node::Members() const { return value_ ? value_->members : std::span<const Member>(); }

Node Node::operator[](std::string_view key) const {
  for (const Member& member : Members())
    if (member.key.Scalar() == key) return member.value;
  return {};
}

}  // namespace csnake::input
