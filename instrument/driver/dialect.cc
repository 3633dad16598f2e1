#include "instrument/driver/dialect.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "instrument/driver/options.h"
#include "instrument/driver/process.h"

namespace csnake::instrument {
namespace {

#if defined(__x86_64__)
constexpr std::string_view kOwnMachine = "__x86_64__";
#elif defined(__aarch64__)
constexpr std::string_view kOwnMachine = "__AARCH64EL__";
#endif

class Macros {
 public:
  explicit Macros(std::string_view text) : text_(text) {}

  bool Has(std::string_view name) const { return ValueAt(name) != std::string_view::npos; }

  // Returns 0 when the macro is not defined, or is no number.
  int Number(std::string_view name) const {
    int number = 0;
    const std::string_view value = Text(name);
    std::from_chars(value.data(), value.data() + value.size(), number);
    return number;
  }

  std::string_view Text(std::string_view name) const {
    const size_t at = ValueAt(name);
    return at == std::string_view::npos ? "" : text_.substr(at, text_.find('\n', at) - at);
  }

 private:
  size_t ValueAt(std::string_view name) const {
    const std::string start = "#define " + std::string(name) + " ";
    const size_t at = text_.find(start);
    return at == std::string_view::npos ? at : at + start.size();
  }

  std::string_view text_;
};

// The number of a draft lies between those of two standards, and means the later one.
std::string Standard(const Macros& macros, const Dialect& dialect) {
  using Year = std::pair<int, const char*>;
  static constexpr auto kCxx = std::to_array<Year>(
      {{199711, "++98"}, {201103, "++11"}, {201402, "++14"}, {201703, "++17"}, {202002, "++20"}, {202302, "++23"}});
  static constexpr auto kC = std::to_array<Year>({{199409, "89"}, {199901, "99"}, {201112, "11"}, {201710, "17"}});
  const std::string option = macros.Has("__STRICT_ANSI__") ? "-std=c" : "-std=gnu";
  if (macros.Has("__cplusplus")) {
    auto year = std::ranges::lower_bound(kCxx, macros.Number("__cplusplus"), {}, &Year::first);
    // The ranges of GCC 16 have explicit object parameters also in C++20, where Clang refuses them.
    if (dialect.family == Family::kGcc && dialect.version >= 16 && year != kCxx.end() && year->first == 202002) ++year;
    return option + (year == kCxx.end() ? "++26" : year->second);
  }
  const auto year = std::ranges::lower_bound(kC, macros.Number("__STDC_VERSION__"), {}, &Year::first);
  const bool has_c23_keywords = dialect.version >= (dialect.family == Family::kGcc ? 13 : 15);
  return option + (year != kC.end() ? year->second : has_c23_keywords ? "23" : "17");
}

void AddLanguage(const Macros& macros, std::vector<std::string>& reading) {
  using Feature = std::pair<std::string_view, const char*>;
  static constexpr auto kFeatures = std::to_array<Feature>({{"__CHAR_UNSIGNED__", "-funsigned-char"},
                                                            {"_OPENMP", "-fopenmp"},
                                                            {"__BLOCKS__", "-fblocks"},
                                                            {"__AVX__", "-mavx"},
                                                            {"__AVX2__", "-mavx2"},
                                                            {"__AVX512F__", "-mavx512f"},
                                                            {"__cpp_aligned_new", "-faligned-allocation"},
                                                            {"__cpp_sized_deallocation", "-fsized-deallocation"},
                                                            {"__cpp_impl_coroutine", "-fcoroutines"}});
  for (const auto& [macro, option] : kFeatures)
    if (macros.Has(macro)) reading.emplace_back(option);
  reading.emplace_back(macros.Has("__EXCEPTIONS") ? "-fexceptions" : "-fno-exceptions");
  if (macros.Has("__cplusplus")) {
    reading.emplace_back(macros.Has("__GXX_RTTI") ? "-frtti" : "-fno-rtti");
    reading.emplace_back(macros.Has("__cpp_char8_t") ? "-fchar8_t" : "-fno-char8_t");
  } else if (macros.Has("__GNUC_GNU_INLINE__")) {
    reading.emplace_back("-fgnu89-inline");
  }
}

// Options that GCC and Clang share, that change what a text means, and that no macro shows.
bool ChangesMeaning(std::string_view option) {
  static constexpr auto kWords = std::to_array<std::string_view>(
      {"-fms-extensions", "-fshort-enums", "-fshort-wchar", "-fpack-struct", "-fno-access-control",
       "-fno-operator-names", "-fno-gnu-keywords", "-fgnu-keywords", "-fno-asm", "-fasm", "-fopenmp-simd", "-fdeclspec",
       "-fno-builtin"});
  return Any(kWords, option) || option.starts_with("-fno-builtin-") || option.starts_with("-fpack-struct=") ||
         option.starts_with("-ftemplate-depth") || option.starts_with("-fconstexpr-depth=");
}

// These macros give Clang GCC's names for what it calls otherwise.
void AddGccNames(const Macros& macros, const Dialect& dialect, std::vector<std::string>& reading) {
  std::vector<std::string> names = {"__remove_reference=__remove_reference_t", "__builtin_va_arg_pack()=0",
                                    "__builtin_va_arg_pack_len()=0", "__float80=long double"};
  const char* const quad = macros.Has("__SIZEOF_FLOAT128__") ? "_Float128=__float128" : "_Float128=long double";
  if (!macros.Has("__cplusplus")) {
    names.insert(names.end(), {"_Float32=float", "_Float64=double", "_Float32x=double", "_Float64x=long double", quad});
  } else if (dialect.version >= 13) {
    // Here they are keywords. libstdc++ overloads its streams for them, so each needs a type of its own, and one
    // conflict would make the whole stream unreadable. Clang has such types only among the integers.
    names.insert(names.end(), {"_Float32=_BitInt(32)", "_Float64=_BitInt(64)", "_Float32x=_BitInt(63)",
                               "_Float64x=_BitInt(127)", quad, "__builtin_clear_padding(object)=(void)(object)"});
    // Only libstdc++ uses these builtins, and it has what they compute for other compilers.
    names.emplace_back(
        "__is_invocable(...)=std::__is_invocable_impl<std::__invoke_result<__VA_ARGS__>, void>::type::value");
    names.emplace_back(
        "__is_nothrow_invocable(...)="
        "std::__and_<std::__is_invocable<__VA_ARGS__>, std::__call_is_nothrow_<__VA_ARGS__>>::value");
  }
  for (const std::string& name : names) reading.insert(reading.end(), {"-Xclang", "-D" + name});
}

}  // namespace

std::optional<Dialect> ReadDialect(std::string_view text, const std::vector<std::string>& options) {
  const Macros macros(text);
  const bool clang = macros.Has("__clang_major__");
  if (!clang && !macros.Has("__GNUC__")) return std::nullopt;
  Dialect dialect;
  dialect.family = clang ? Family::kClang : Family::kGcc;
  dialect.version = macros.Number(clang ? "__clang_major__" : "__GNUC__");
  dialect.identity = macros.Text("__VERSION__");
  dialect.other_machine = !macros.Has(kOwnMachine) || !macros.Has("__LP64__") || !macros.Has("__linux__");
  // -w would leave on the warnings that Clang alone takes for errors.
  dialect.reading = {Standard(macros, dialect),
                     "-Wno-everything",
                     "-ferror-limit=0",
                     "-fno-spell-checking",
                     "-fno-caret-diagnostics",
                     "-Xclang",
                     "-Ulinux",
                     "-Xclang",
                     "-Uunix"};
  AddLanguage(macros, dialect.reading);
  std::ranges::copy_if(options, std::back_inserter(dialect.reading), ChangesMeaning);
  if (!clang) AddGccNames(macros, dialect, dialect.reading);
  return dialect;
}

std::optional<Dialect> AskDialect(const TargetCompiler& compiler, const std::vector<std::string>& options, bool cxx,
                                  const std::filesystem::path& scratch) {
  if (FindProgram(compiler.name()) == FindProgram(CSNAKE_LINKED_CLANG)) return Dialect();
  if (scratch.empty()) return std::nullopt;
  const std::string answer = (scratch / "macros").string();
  std::vector<std::string> command = compiler.With(options);
  command.insert(command.end(), {"-w", "-E", "-dM", "-x", cxx ? "c++" : "c", "/dev/null", "-o", answer});
  if (Spawn(std::move(command), "/dev/null") != 0) return std::nullopt;
  return ReadDialect(ReadFile(answer), options);
}

std::vector<std::string> TextOptions(const Dialect& dialect) {
  // -pedantic would find fault with every line marker.
  if (dialect.IsClang())
    return {"-Qunused-arguments", "-fno-color-diagnostics",      "-fdiagnostics-format=clang",
            "-ferror-limit=0",    "-Wno-unknown-warning-option", "-Wno-gnu-line-marker"};
  // Any warning costs another run on the source, for the compiler's own words. The preprocessor has taken away the
  // comments that allow a fall through, and the optimiser's warnings would not come again in that run.
  return {"-fdiagnostics-color=never",
          "-fno-diagnostics-show-caret",
          "-fmessage-length=0",
          "-fshow-column",
          "-fmax-errors=0",
          "-Wno-implicit-fallthrough",
          "-Wno-missing-field-initializers",
          "-Wno-maybe-uninitialized",
          "-Wno-clobbered",
          "-Wno-dangling-pointer",
          "-Wno-inline"};
}

}  // namespace csnake::instrument
