#include "instrument/rewrite/gcc_text.h"

#include <algorithm>
#include <array>
#include <map>

#include "instrument/rewrite/line_repair.h"

namespace csnake::instrument {
namespace {

constexpr size_t kNowhere = std::string_view::npos;
constexpr auto kFetches = std::to_array<std::string_view>({"add", "sub", "or", "xor", "and"});

bool IsBlank(std::string_view line) { return line.find_first_not_of(' ') == kNowhere; }

class Joiner {
 public:
  Joiner(std::string_view text, const std::function<bool(const std::string&)>& is_own) : text_(text), is_own_(is_own) {
    out_.reserve(text.size());
  }

  std::string Run() && {
    while (at_ < text_.size()) {
      const std::string_view line = Next();
      if (const auto marker = ReadMarker(line))
        Marker(*marker);
      else
        Line(line);
    }
    return std::move(out_);
  }

 private:
  std::string_view Next() {
    const std::string_view line = text_.substr(at_, EndOfLine(text_, at_) - at_);
    at_ += line.size() + 1;
    return line;
  }

  void Line(std::string_view line) {
    out_.append(line) += '\n';
    number_ += 1 + std::ranges::count(line, '\n');
    open_ = !line.starts_with('#');
    blank_ = IsBlank(line);
  }

  void Marker(const LineMarker& marker) {
    const bool same_file = marker.file == file_ && !marker.enters && !marker.returns;
    if (same_file && open_ && marker.line == number_ - 1 && at_ < text_.size() && text_[at_] != '#') return Join();
    // What is left of `#pragma GCC system_header` is an empty line, with a marker for the line behind it.
    const bool by_pragma = open_ && blank_ && marker.line == number_ && marker.system;
    if (!same_file || by_pragma) kind_ = KindOf(marker);
    file_ = marker.file;
    number_ = marker.line;
    open_ = false;
    out_ += "# " + std::to_string(marker.line) + " ";
    out_.append(file_).append(marker.enters ? " 1" : marker.returns ? " 2" : "").append(kind_) += '\n';
  }

  // The white space between two tokens stands in front of the break; that behind it only pads to the column.
  void Join() {
    std::string_view rest = Next();
    out_.pop_back();
    --number_;
    if (blank_)
      out_.resize(out_.rfind('\n') + 1);
    else
      rest.remove_prefix(std::min(rest.find_first_not_of(' '), rest.size()));
    const bool was_blank = blank_;
    Line(rest);
    blank_ &= was_blank;
  }

  std::string_view KindOf(const LineMarker& marker) {
    if (!marker.system) return "";
    if (marker.extern_c) return " 3 4";
    const auto [entry, added] = own_.try_emplace(marker.file, false);
    if (added) entry->second = is_own_(marker.Path());
    return entry->second ? "" : " 3";
  }

  std::string_view text_;
  const std::function<bool(const std::string&)>& is_own_;
  std::map<std::string_view, bool> own_;
  std::string out_;
  size_t at_ = 0;
  std::string_view file_;
  std::string_view kind_;  // The flags that say whether file_ is a system header.
  int64_t number_ = 1;     // Of the next line.
  bool open_ = false;      // The last line is no directive, so tokens may be added to it.
  bool blank_ = false;     // The last line has no tokens.
};

// Puts `words` at the start of a range, and spaces in the rest of it. Does nothing when they do not fit on its line.
void Overwrite(std::string& text, size_t begin, size_t end, std::string_view words) {
  if (end > text.size() || end < begin + words.size() || text.find('\n', begin) < end) return;
  text.replace(begin, end - begin, std::string(words) + std::string(end - begin - words.size(), ' '));
}

void ForEach(const std::string& text, std::string_view words, const auto& visit) {
  for (size_t at = text.find(words); at != kNowhere; at = text.find(words, at + words.size())) visit(at);
}

void Replace(std::string& text, std::string_view words, std::string_view by) {
  ForEach(text, words, [&](size_t at) { Overwrite(text, at, at + words.size(), by); });
}

// -g3 keeps them for the debugger, and Clang would expand the macros a second time.
void BlankDefinitions(std::string& text) {
  if (!text.contains("\n#define ")) return;
  for (size_t at = 0; at < text.size();) {
    const size_t end = EndOfLine(text, at);
    if (text.compare(at, 8, "#define ") == 0 || text.compare(at, 7, "#undef ") == 0) Overwrite(text, at, end, "");
    at = end + 1;
  }
}

// libstdc++ makes its integer sequences, on which tuples and much else rest, with a builtin that only GCC has.
void AdaptIntegerPacks(std::string& text) {
  Replace(text, "using __type = _Index_tuple<__integer_pack(_Num)...>", "__csnake_indices");
  for (const std::string_view count : {"_Num", "_Tp(_Num)"})
    Replace(text, "integer_sequence<_Tp, __integer_pack(" + std::string(count) + ")...>",
            "__make_integer_seq<integer_sequence,_Tp,_Num>");
}

// Clang has no literals of this type, and would take the type that libstdc++ derives from one for `int`.
void AdaptBrainFloat(std::string& text) {
  for (const std::string_view words : {"__decltype(0.0bf16)", "decltype(0.0bf16)"}) Replace(text, words, "__bf16");
}

// GCC's <stdatomic.h> gives _Atomic objects to builtins that take only plain ones in Clang.
void AdaptAtomics(std::string& text) {
  if (!text.contains("/stdatomic.h\"")) return;
  Replace(text, "typedef _Atomic struct", "typedef struct");
  constexpr std::string_view kLoad = "__extension__ ({ __auto_type __atomic_load_ptr = ";
  constexpr std::string_view kLoadEnd = "; __atomic_load_tmp; })";
  // From the last one, so that a load in the argument of another one is out of the way.
  for (size_t at = text.rfind(kLoad); at != kNowhere; at = at == 0 ? kNowhere : text.rfind(kLoad, at - 1)) {
    const size_t rest = text.find("; __typeof__ (", at);
    const size_t end = text.find(kLoadEnd, rest);
    if (end == kNowhere) continue;
    Overwrite(text, at, at + kLoad.size(), "__c11_atomic_load(");
    Overwrite(text, rest, end + kLoadEnd.size() - 1, ", 5");
  }
  for (const std::string name : {"__atomic_store", "__atomic_exchange", "__atomic_compare_exchange"})
    Replace(text, (name + " (").append(name).append("_ptr,"), (name + "(&").append(name).append("_tmp,"));
  for (const std::string_view fetch : kFetches)
    Replace(text, "__atomic_fetch_" + std::string(fetch) + " ((", "__csnake_fetch_" + std::string(fetch) + " ((");
}

}  // namespace

std::string JoinLines(std::string_view preprocessed, const std::function<bool(const std::string&)>& is_own) {
  return Joiner(preprocessed, is_own).Run();
}

std::string ForClang(std::string_view text) {
  std::string copy(text);
  BlankDefinitions(copy);
  AdaptIntegerPacks(copy);
  AdaptBrainFloat(copy);
  AdaptAtomics(copy);
  return copy;
}

std::vector<std::string> ForClangOptions() {
  std::vector<std::string> options = {
      "-Xclang",
      "-D__csnake_indices=template <class, size_t... _Is> using __of = _Index_tuple<_Is...>; "
      "using __type = __make_integer_seq<__of, size_t, _Num>"};
  for (const std::string_view fetch : kFetches)
    options.insert(options.end(),
                   {"-Xclang", "-D__csnake_fetch_" + std::string(fetch) + "=__c11_atomic_fetch_" + std::string(fetch)});
  return options;
}

}  // namespace csnake::instrument
