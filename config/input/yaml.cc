#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/yaml.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <sstream>

#include "config/input/internal/causes.h"
#include "config/input/internal/tree.h"
#include "config/input/limits.h"
#include "config/input/read.h"
#include "config/input/text.h"

namespace csnake::input {
namespace {

constexpr size_t kNone = std::string_view::npos;
constexpr std::string_view kPlain = "?", kQuoted = "!", kStandardTag = "tag:yaml.org,2002:";

size_t OffsetOf(const YAML::Mark& mark) { return static_cast<size_t>(std::max(mark.pos, 0)); }

class Handler final : public YAML::EventHandler {
 public:
  Handler(std::string_view text, std::span<const std::string_view> free_text) : text_(text), free_text_(free_text) {}

  // A document without content loses nothing, so `---` and `...` may stand before and after the one that counts.
  void OnDocumentStart(const YAML::Mark& mark) override {
    // yaml-cpp takes a stray comma for an endless row of empty documents.
    if (document_ && document_->pos == mark.pos)
      throw Refusal(Seen(mark), "not YAML: this character cannot stand here");
    document_ = mark;
    has_content_ = tree_.root() && !tree_.root().IsNull();
  }
  void OnDocumentEnd() override {}

  void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    if (!has_content_) tree_.Null(Seen(mark), anchor);
  }
  void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override { tree_.Alias(Begin(mark, kPlain), anchor); }
  void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                const std::string& value) override {
    const Position at = Begin(mark, tag);
    const bool is_key = tree_.ExpectsKey();
    if (is_key && tag == kPlain && value == "<<") return tree_.MergeKey(at);
    if (!tree_.IsBelow(free_text_)) {
      CheckUtf8(value, at);
      if (value.contains('\0')) throw Refusal(at, "a value cannot hold the character \\0");
      if (tag == kPlain) CheckLookalikes(value, at, is_key, BeginsLine(mark));
      if (tag == kPlain && anchor == 0 && tree_.ExpectsItem()) CheckFolding(text_.substr(parsed_), value, at);
    }
    tree_.Scalar(at, value, anchor);
  }
  void OnSequenceStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                       YAML::EmitterStyle::value /*style*/) override {
    tree_.Open(Value::Kind::kSequence, Begin(mark, tag), anchor);
  }
  void OnSequenceEnd() override { tree_.Close(); }
  void OnMapStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                  YAML::EmitterStyle::value /*style*/) override {
    tree_.Open(Value::Kind::kMap, Begin(mark, tag), anchor);
  }
  void OnMapEnd() override { tree_.Close(); }

  Node Root() {
    if (!tree_.root()) tree_.Null({});
    return tree_.root();
  }

  Refusal Explain(const YAML::Exception& error) const {
    return ExplainYaml(text_, OffsetOf(error.mark), parsed_, error.msg);
  }

 private:
  Position Seen(const YAML::Mark& mark) {
    parsed_ = std::min(OffsetOf(mark), text_.size());
    return {static_cast<uint32_t>(mark.line + 1), static_cast<uint32_t>(mark.column + 1)};
  }

  Position Begin(const YAML::Mark& mark, std::string_view tag) {
    const Position at = Seen(mark);
    if (has_content_) throw SecondDocument(at);
    if (tag != kPlain && tag != kQuoted && !tag.starts_with(kStandardTag))
      throw Refusal(at, "YAML takes " + Excerpt(AsUtf8(tag)) + " for a tag; put a value that begins with ! in quotes");
    return at;
  }

  bool BeginsLine(const YAML::Mark& mark) const {
    const size_t before = text_.substr(0, OffsetOf(mark)).find_last_not_of(" -");
    return before == kNone || text_[before] == '\n';
  }

  Refusal SecondDocument(Position content) const {
    const std::string_view before = text_.substr(0, parsed_);
    const Position first = tree_.root().Mark();
    for (const std::string_view marker : {"\n---", "\n..."}) {
      const size_t found = before.rfind(marker);
      if (found == kNone || PositionOf(text_, found + 1).line <= first.line) continue;
      return {PositionOf(text_, found + 1), "the line " + std::string(marker.substr(1)) +
                                                " begins a second document, and the file may hold only one; "
                                                "delete the line"};
    }
    const std::string line = std::to_string(first.line);
    if (content.column < first.column)
      return {content, "this line is indented less than line " + line +
                           ", so it would begin a second document; delete the spaces at the beginning of line " + line};
    return {content, "this does not continue the document that begins in line " + line +
                         ", and the file may hold only one; check the colons and brackets up to here"};
  }

  std::string_view text_;
  std::span<const std::string_view> free_text_;
  Tree tree_;
  std::optional<YAML::Mark> document_;
  bool has_content_ = false;  // An earlier document had it.
  size_t parsed_ = 0;
};

// yaml-cpp overlooks a quote that is never closed when the text ends with a line break, so a comment is put there.
// The byte-order mark keeps it from guessing the charset a second time.
std::string ForParser(const std::string& text) {
  const size_t last = text.find_last_not_of(" \t");
  const bool ends_line = last != kNone && text[last] == '\n';
  return "\xEF\xBB\xBF" + (ends_line ? text.substr(0, last + 1) + "#" : text);
}

}  // namespace

model::Result<Node> ReadYaml(std::string_view bytes, const std::string& name,
                             std::span<const std::string_view> free_text) {
  const auto decoded = Decode(bytes, name, kYamlBytesMax);
  if (!decoded) return std::unexpected(decoded.error());
  Handler handler(decoded->text, free_text);
  try {
    std::istringstream stream(ForParser(decoded->text));
    YAML::Parser parser(stream);
    while (parser.HandleNextDocument(handler)) {
    }
    return handler.Root();
  } catch (const Refusal& refusal) {
    return At(name, refusal.at, refusal.cause);
  } catch (const YAML::Exception& error) {
    const Refusal refusal = handler.Explain(error);
    return At(name, refusal.at, refusal.cause);
  }
}

}  // namespace csnake::input
