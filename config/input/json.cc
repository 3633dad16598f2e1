#include <algorithm>
#include <cstdint>
#include <istream>
#include <nlohmann/json.hpp>
#include <streambuf>

#include "config/input/internal/causes.h"
#include "config/input/internal/tree.h"
#include "config/input/limits.h"
#include "config/input/read.h"
#include "config/input/text.h"

namespace csnake::input {
namespace {

using Json = nlohmann::json;

// The parser tells no positions, but its stream knows how far it has read.
class Buffer final : public std::streambuf {
 public:
  explicit Buffer(std::string& text) { setg(text.data(), text.data(), text.data() + text.size()); }
  size_t Consumed() const { return static_cast<size_t>(gptr() - eback()); }
};

class Handler final : public Json::json_sax_t {
 public:
  Handler(std::string_view text, const Buffer& buffer) : text_(text), buffer_(buffer) {}

  bool null() override { return tree_.Null(Next()), true; }
  bool boolean(bool value) override { return Scalar(value ? "true" : "false"); }
  bool number_integer(number_integer_t value) override { return Scalar(std::to_string(value)); }
  bool number_unsigned(number_unsigned_t value) override { return Scalar(std::to_string(value)); }
  bool number_float(number_float_t /*value*/, const string_t& text) override { return Scalar(text); }
  bool string(string_t& value) override { return Scalar(value); }
  bool key(string_t& value) override { return Scalar(value); }
  bool binary(binary_t& /*value*/) override { throw Refusal(Next(), "JSON has no binary values"); }
  bool start_object(size_t /*size*/) override { return tree_.Open(Value::Kind::kMap, Next()), true; }
  bool start_array(size_t /*size*/) override { return tree_.Open(Value::Kind::kSequence, Next()), true; }
  bool end_object() override { return Close(); }
  bool end_array() override { return Close(); }
  bool parse_error(size_t read, const std::string& /*token*/, const Json::exception& error) override {
    throw ExplainJson(text_, read == 0 ? 0 : read - 1, error.what());
  }

  const Node& root() const { return tree_.root(); }

 private:
  bool Scalar(std::string text) { return tree_.Scalar(Next(), std::move(text)), true; }

  bool Close() {
    Next();
    tree_.Close();
    return true;
  }

  // Where the token begins that the parser has just read: only spaces and separators lie between it and the last one.
  Position Next() {
    const size_t begin = std::min(text_.find_first_not_of(" \t\n,:", token_end_), buffer_.Consumed());
    for (size_t i = 0; (i = text_.substr(0, begin).find('\n', counted_)) != std::string_view::npos;) {
      ++line_;
      counted_ = line_begin_ = i + 1;
    }
    counted_ = begin;
    token_end_ = buffer_.Consumed();
    return {line_, static_cast<uint32_t>(begin - line_begin_ + 1)};
  }

  std::string_view text_;
  const Buffer& buffer_;
  Tree tree_;
  size_t token_end_ = 0, counted_ = 0, line_begin_ = 0;
  uint32_t line_ = 1;
};

}  // namespace

model::Result<Node> ReadJson(std::string_view bytes, const std::string& name) {
  auto decoded = Decode(bytes, name, kJsonBytesMax);
  if (!decoded) return std::unexpected(decoded.error());
  Buffer buffer(decoded->text);
  std::istream stream(&buffer);
  Handler handler(decoded->text, buffer);
  try {
    Json::sax_parse(stream, &handler);
    return handler.root();
  } catch (const Refusal& refusal) {
    return At(name, refusal.at, refusal.cause);
  }
}

}  // namespace csnake::input
