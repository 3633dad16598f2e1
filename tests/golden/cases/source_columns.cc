// A program that asks where it stands gets the same answers with hooks: behind a hook on its line, behind spaces, tabs
// and comments that the preprocessor drops, and in and behind macros.
// flags -std=c++20
#include <cstdio>
#include <source_location>
#include <stdexcept>

static int Here(int n, std::source_location where = std::source_location::current()) {
  std::printf("%d at %u:%u\n", n, where.line(), where.column());
  return n;
}

struct Tagged {
  Tagged(const char*, std::source_location where = std::source_location::current()) { Here(0, where); }
};
static void Log(Tagged) {}

#define HERE Here(7)
#define TWICE(call) ((call) + Here(8))
#define NOTHING

template <class T>
static T Late(T n) { return   Here(n); }

static void Check(int n) {
  if (Here(n) > 100) throw std::runtime_error("too large");  // [throw] caught
	Here(1);   /* a comment */   Here(2);
  Log(   "converted"   );
  NOTHING   HERE;    Here(3);
  TWICE(Here(4));    Here(5);
  Here(TWICE(
      Here(6)
  ));  Here(9);
  Here(R"(two
lines)"[0]);   Here(10);
  Here(Late(11));
}

int main(int argc, char**) {
  try { Check(argc); Here(12); } catch (const std::runtime_error&) { std::puts("caught"); }
}
