// What a text declares, however it is written.
#include "campaign/impact/source_text.h"

#include <gtest/gtest.h>

namespace csnake::impact {
namespace {

using Kind = Declaration::Kind;
using Names = std::set<std::string>;

// The only declaration of a text.
Declaration Only(std::string_view text) {
  const auto found = SourceText(text).Declarations();
  if (!found || found->size() != 1) {
    ADD_FAILURE() << text << ": " << (found ? std::to_string(found->size()) + " declarations" : "braces do not match");
    return {};
  }
  return found->front();
}

TEST(SourceText, FindsNames) {
  for (const auto& [text, name] :
       {std::pair("int Drain(int n) { return n; }", "Drain"),
        {"template <class T, int N = 3>\nstd::function<void(T)> kv::Log<T>::Make(T t) const noexcept(true) { }",
         "Make"},
        {"Log::Log(int a) : a_(a), b_{1}, c_{a} { Open(); }", "Log"},
        {"KV::KV(int a) : a_(a) {}", "KV"},
        {"__attribute__((noinline)) static void *Next(struct node *n) { }", "Next"},
        {"API_CALL(int) Next(int a) { }", "Next"},
        {"void Log::Add(int a) REQUIRES(mutex_) { }", "Add"},
        {"auto Log::Size() const -> decltype(n_) { return n_; }", "Size"},
        {"struct node Next(int a) { }", "Next"}}) {
    EXPECT_EQ(Only(text).names, Names{name}) << text;
    EXPECT_EQ(Only(text).kind, Kind::kFunction) << text;
  }
  for (const auto& [text, names] : {std::pair("static const int kAttempts = 3;", Names{"kAttempts"}),
                                    {"std::atomic<bool> answered{false};", {"answered"}},
                                    {"int a = 1, b[3];", {"a", "b"}},
                                    {"using Clock = std::chrono::steady_clock;", {"Clock"}},
                                    {"typedef int (*Handler)(int);", {"Handler"}},
                                    {"enum class Mode : int { kSync, kAsync = 2 };", {"Mode", "kSync", "kAsync"}},
                                    {"int Drain(int n);", {"Drain"}},
                                    {"virtual int Drain(int n) = 0;", {"Drain"}},
                                    {"auto twice = [](int n) { return 2 * n; };", {"twice"}},
                                    {"#define LIMIT(n) \\\n  (2 * (n))\n", {"LIMIT"}},
                                    {"bool operator<(T a, T b) { return a.n < b.n; }", {}}})
    EXPECT_EQ(Only(text).names, names) << text;
}

TEST(SourceText, OfAClassTheMembers) {
  const auto found = SourceText(
                         "namespace kv {\nclass Log final : public Base, Other<int> {\n public:\n  int Size() const { "
                         "return n_; }\n\n private:\n  int n_ = 0;\n};\n}\n")
                         .Declarations();
  ASSERT_TRUE(found);
  ASSERT_EQ(found->size(), 3U);
  EXPECT_EQ(found->at(0).names, Names{"Log"});
  EXPECT_EQ(found->at(1).names, Names{"Size"});
  EXPECT_EQ(found->at(1).owner, "Log");
  EXPECT_EQ(found->at(1).begin, 4);
  EXPECT_TRUE(found->at(1).words.contains("n_"));
  EXPECT_EQ(found->at(2).names, Names{"n_"});
  EXPECT_EQ(found->at(2).begin, 7);
}

TEST(SourceText, OfAMacroWithABodyTheArguments) {
  EXPECT_EQ(Only("TEST(Kv, Slow) { Run(); }").arguments, (Names{"Kv", "Slow"}));
  EXPECT_EQ(Only("TEST_CASE_METHOD(Kv, \"a slow disk\", \"[disk]\") { Run(); }").arguments,
            (Names{"a", "slow", "disk"}));
}

TEST(SourceText, BracesInCommentsStringsAndOtherBranchesDoNotCount) {
  const char* text =
      "int F() {  // {\n  /* { */ G('{', \"\\\"{\", R\"x({)\")x\", 1'000);\n#ifdef A\n  if (a) {\n#else\n  if (b) "
      "{\n#endif\n  }\n}\n";
  const Declaration function = Only(text);
  EXPECT_EQ(function.names, Names{"F"});
  EXPECT_EQ(function.end, 9);
  EXPECT_TRUE(function.words.contains("a") && function.words.contains("b"));
  EXPECT_FALSE(function.words.contains("F"));
  EXPECT_EQ(SourceText(text).EndOfBody(1), 9);
  EXPECT_EQ(SourceText(text).EndOfBody(4), 8);
}

TEST(SourceText, SaysWhenBracesDoNotMatch) {
  for (const char* text : {"int F() {", "}", "namespace kv {\nint F();"})
    EXPECT_FALSE(SourceText(text).Declarations()) << text;
}

}  // namespace
}  // namespace csnake::impact
