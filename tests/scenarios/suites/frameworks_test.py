"""Odd and skipped tests of GoogleTest and Catch2, in programs that print lines of their own."""
import os
import unittest

from project import Project

COMMON = r"""
#include <unistd.h>
#include <cstdio>
#include <stdexcept>
static int Check(int n) {
  if (n < 0) throw std::runtime_error("negative");
  return n;
}
static const int kNoise = (std::fprintf(stderr, "pid %d: logger started\n", getpid()), std::puts("Banner."),
                           std::puts("  ready"), std::fflush(stdout));
"""
GTEST = COMMON + r"""
#include <gtest/gtest.h>
template <typename T> struct Typed : testing::Test {};
struct Names {
  template <typename T> static std::string GetName(int i) {
    return (const char*[]){"std::string", "read-only", "read_only", "unsigned int"}[i];
  }
};
using Types = testing::Types<char, short, long, unsigned>;
TYPED_TEST_SUITE(Typed, Types, Names);
TYPED_TEST(Typed, Works) { EXPECT_EQ(Check(testing::UnitTest::GetInstance()->test_to_run_count()), 1); }
struct NoDisk : testing::Test {
  void SetUp() override { Check(1); if (getenv("DISK") == nullptr) GTEST_SKIP(); }
};
TEST_F(NoDisk, InSetUp) { Check(1); }
TEST(Plain, InBody) { Check(1); GTEST_SKIP(); }
TEST(Plain, DISABLED_Off) {}
"""
CATCH2 = COMMON + r"""
#define CATCH_CONFIG_MAIN
#include HEADER
TEST_CASE("with, comma [and] more", "[tag]") { REQUIRE(Check(1) == 1); }
TEST_CASE("a name that is so long that the listing has to break it into several lines, even_within_one_word_that_is_\
longer_than_any_line_of_the_listing_could_ever_be") { REQUIRE(Check(1) == 1); }
TEST_CASE("should fail", "[!shouldfail]") { REQUIRE(Check(1) == 2); }
TEST_CASE("hidden", "[.]") {}
#ifdef SKIP
TEST_CASE("skips") { Check(1); SKIP("no disk"); }
#endif
"""


class Frameworks(Project):
    def test_googletest(self) -> None:
        (self.work / "test.cc").write_text(GTEST)
        self.call("csnake-c++", "test.cc", "-o", "test", "-lgtest", "-lgtest_main")
        self.configure({"adapter": "gtest", "binary": "test"})
        wanted = {f"Typed/{name}.Works": "" for name in ("std::string", "read-only", "read_only", "unsigned int")}
        wanted |= dict.fromkeys(["NoDisk.InSetUp", "Plain.InBody"], "skipped: GoogleTest says so")
        self.assertEqual(self.profile(), wanted)
        self.assertEqual(self.profile(DISK="1"), wanted | {"NoDisk.InSetUp": ""})
        (self.work / "CTestTestfile.cmake").write_text(f"add_test(all {self.work}/test)")
        self.configure({"adapter": "ctest", "dir": "."})
        self.assertEqual(self.profile("--fresh"), wanted)
        # `csnake init` leaves a program with ctest when only one of its entries has a property.
        (self.work / "CTestTestfile.cmake").write_text("".join(
            f"add_test({name} {self.work}/test --gtest_filter={name})\n" for name in ("Plain.InBody", "NoDisk.InSetUp")
        ) + "set_tests_properties(Plain.InBody PROPERTIES TIMEOUT 60)")
        (self.work / "csnake.yml").unlink()
        self.call("csnake", "init", "--from-ctest", ".")
        self.assertNotIn("adapter: gtest", (self.work / "csnake.yml").read_text())

    def check_catch2(self, *flags: str) -> dict[str, str]:
        (self.work / "test.cc").write_text(CATCH2)
        self.call("csnake-c++", "test.cc", "-o", "test", *flags)
        self.configure({"adapter": "catch2", "binary": "test"})
        return {name[:11]: reason for name, reason in self.profile().items()}

    def test_catch2_2(self) -> None:
        self.assertEqual(self.check_catch2("-DHEADER=<catch2/catch.hpp>"),
                         {"with, comma": "", "a name that": "", "should fail": ""})

    @unittest.skipUnless("CATCH2_3" in os.environ, "Debian 12 has no Catch2 3: set CATCH2_3 to the prefix of one")
    def test_catch2_3(self) -> None:
        prefix = os.environ["CATCH2_3"]
        self.assertEqual(self.check_catch2("-DHEADER=<catch2/catch_test_macros.hpp>", f"-I{prefix}/include",
                                           f"-L{prefix}/lib", f"-Wl,-rpath,{prefix}/lib", "-lCatch2Main", "-lCatch2"),
                         {"with, comma": "", "a name that": "", "should fail": "", "skips": "skipped: Catch2 says so"})


if __name__ == "__main__":
    unittest.main()
