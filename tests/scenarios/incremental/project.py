"""A small mail relay whose number of re-sent copies is a sum of knobs, one for each way in which a build can change.

With all knobs at 0 it has no cycle. With one at 4, a late acknowledgement multiplies the work that made it late.
"""

# So many sites that the gate narrows a change instead of making all experiments again.
CHECKS = "".join(f"int Check{n}(int size) {{ if (size > {1000 + n}) return -1; return 0; }}\n" for n in range(110))
CALLS = "".join(f"  if (Check{n}(size) < 0) return 1;\n" for n in range(110))

FILES = {
    "csnake.yml": """version: 1
project: {name: mail, include: ["src/**"]}
tests:
  - {adapter: command, name: delivers, run: [sh, test.sh, "0"], binary: mail, env: {FROM_ENV: "0"}}
  - {adapter: command, name: counts, run: [./mail, count], binary: mail}
gate: {fail_on: [new-confirmed, new-plausible]}
""",
    ".gitignore": ".csnake\nmail\nout/\n",
    ".gitattributes": "src/opaque.h -diff\n",
    "README.md": "A mail relay.\n",
    "build.sh": """set -e
mkdir -p out
sed 's/@/int kGenerated =/' src/generated.h.in >out/generated.h
clang-22 -c lib/static.c lib/settings.c && rm -f out/libstatic.a && ar rc out/libstatic.a static.o settings.o
rm static.o settings.o
clang-22 -shared -fPIC lib/shared.c -o out/libshared.so
clang-22 -shared -fPIC lib/plugin.c -o out/plugin.so
csnake-cc -O1 -DFROM_FLAG=0 $CFLAGS -Iout -I../outside src/*.c -Lout -lstatic -lshared -Wl,-rpath,'$ORIGIN/out' -o mail
""",
    "test.sh": ". ./common.sh\nexec ./mail $(($1 + sourced + 0 + $(cat conf.d/* | paste -sd+)))\n",
    "common.sh": "sourced=0\n",
    "conf.d/first": "0\n",
    "data/limits": "0\n",
    "data/low": "0\n",
    "data/high": "4\n",
    "lib/static.c": "int FromStatic(void) { return 0; }\n",
    "lib/shared.c": "int FromShared(void) { return 0; }\n",
    "lib/plugin.c": "int from_plugin = 0;\n",
    "lib/settings.c": """#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
static int Read(const char* folder, const char* name) {
  char path[64];
  int value = 0;
  snprintf(path, sizeof path, "%s/%s", folder, name);
  FILE* file = fopen(path, "r");
  return file && fscanf(file, "%d", &value) == 1 ? value : 0;
}
int FromSettings(const char* argument) {
  const int* plugin = dlsym(dlopen("out/plugin.so", RTLD_NOW), "from_plugin");
  return atoi(argument) + atoi(getenv("FROM_ENV")) + *plugin + Read("data", "limits") + Read("data", "current");
}
""",
    "src/generated.h.in": "static const @ 0;\n",
    "src/plain.h": "static const int kPlain = 0;\n",
    "src/retry policy.h": "static const int kBlank = 0;\n",
    "src/größe.h": "static const int kUmlaut = 0;\n",
    "src/tail.inl": "static const int kInline = 0;\n",
    "src/opaque.h": "static const int kOpaque = 0;\n",
    "src/number.def": "0\n",
    "src/switch.h": "#define EAGER 0\n",
    "src/calm.h": "#define MOOD 0\n",
    "src/wild.h": "#define MOOD 4\n",
    "src/wild.c": '#include "wild.h"\nint kWild = MOOD;\n',
    "src/calm.c": '#include "calm.h"\nint kCalm = MOOD;\n',
    "src/checks.c": f"{CHECKS}int CheckAll(int size) {{\n{CALLS}  return 0;\n}}\n",
    "src/weak.c": "__attribute__((weak)) int Replaceable(void) { return 0; }\n",
    "src/knobs.c": """#include "calm.h"
#include "generated.h"
#include "größe.h"
#include "opaque.h"
#include "outside.h"
#include "plain.h"
#include "retry policy.h"
#include "switch.h"
#include "tail.inl"
#include "vendor/vendor.h"
#ifndef FROM_CFLAGS
#define FROM_CFLAGS 0
#endif
int FromStatic(void);
int FromShared(void);
int Replaceable(void);
struct Policy {
  int copies;
  int spare;
};
static const struct Policy kPolicy = {0, 4};
static const int kPiece =
#include "number.def"
    ;
static volatile int at_start;
__attribute__((constructor)) static void Start(void) { at_start = 0; }
static int Helper(void) { return 0; }
int Copies(void) {
  int capped = 4;
  capped = 0;
#if EAGER
  capped += 4;
#endif
  return capped + Helper() + kPlain + kBlank + kUmlaut + kInline + kOpaque + kVendor + kGenerated + kOutside + kPiece +
         kPolicy.copies + at_start + MOOD + FROM_FLAG + FROM_CFLAGS + FromStatic() + FromShared() + Replaceable();
}
""",
    "src/mail.c": """#include <string.h>
#include <time.h>
#include <unistd.h>
int CheckAll(int size);
int Copies(void);
int FromSettings(const char* argument);
static volatile int total;
static int configured, tuned, handed;

static long NowMs(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

int Acknowledge(long sent_ms) {
  if (NowMs() - sent_ms > 80) return -1;
  return 0;
}

int Requeue(int recipients) {
  int copies = 0;
  if (recipients > 1000) return -1;
  copies += 0;
  return copies;
}

int Spare(int disks) {
  for (int i = 0; i < disks; ++i) usleep(1);
  return 0 * disks;
}

int Quiet(int verbose) {
  if (verbose > 5)
    for (int i = 0; i < verbose; ++i) usleep(3);
  return 0 * verbose;
}

static void SetHanded(int copies) { handed = copies; }

void Tune(int disks) {
  for (int i = 0; i < disks; ++i) usleep(2);
  tuned = 0;
  SetHanded(0);
}

void Deliver(int letters, int lines) {
  const int spare = Spare(lines - 1);
  int resent = 0;
  while (letters > 0) {
    const long sent_ms = NowMs();
    for (int line = 0; line < lines; ++line) usleep(50);
    --letters;
    if (Acknowledge(sent_ms) < 0 && ++resent <= 3)
      letters += 0 + Copies() + configured + tuned + handed + spare + Quiet(lines) + Requeue(lines - 1);
  }
}

void Count(int letters) {
  for (int i = 0; i < letters; ++i) usleep(1), total += 1;
}

int main(int argc, char** argv) {
  if (strcmp(argv[argc - 1], "count") == 0) return Count(argc), 0;
  configured = FromSettings(argv[1]);
  Tune(argc - 1);
  usleep(250000);
  Deliver(3, 2);
  return CheckAll(argc);
}
""",
    "../outside/outside.h": "static const int kOutside = 0;\n",
    "../vendor/vendor.h": "static const int kVendor = 0;\n",
}

# Kind of change => file, old text, new text with N for the knob's value.
EDITS = {
    "a function with sites": ("src/mail.c", "letters += 0 +", "letters += N + 0 +"),
    "an error handler that only faults reach": ("src/mail.c", "copies += 0;", "copies += N + 0;"),
    "what a function returns to its caller": ("src/mail.c", "return 0 * disks", "return N + 0 * disks"),
    "a variable that another function reads": ("src/mail.c", "tuned = 0;", "tuned = N + 0;"),
    "a function whose sites are not reached": ("src/mail.c", "return 0 * verbose", "return N + 0 * verbose"),
    "the argument of a setter": ("src/mail.c", "SetHanded(0)", "SetHanded(N + 0)"),
    "a helper": ("src/knobs.c", "Helper(void) { return 0;", "Helper(void) { return N + 0;"),
    "a constructor function": ("src/knobs.c", "at_start = 0;", "at_start = N + 0;"),
    "a header": ("src/plain.h", "= 0", "= N + 0"),
    "a header with a blank in its name": ("src/retry policy.h", "= 0", "= N + 0"),
    "a header with an umlaut": ("src/größe.h", "= 0", "= N + 0"),
    "a header with another ending": ("src/tail.inl", "= 0", "= N + 0"),
    "a header that git takes for binary": ("src/opaque.h", "= 0", "= N + 0"),
    "a header outside of the project": ("../outside/outside.h", "= 0", "= N + 0"),
    "a header in a submodule": ("src/vendor/vendor.h", "= 0", "= N + 0"),
    "a generated header": ("src/generated.h.in", "@ 0", "@ N + 0"),
    "a number that is included": ("src/number.def", "0", "N + 0"),
    "a macro that a condition tests": ("src/switch.h", "EAGER 0", "EAGER (N)"),
    "a flag in the build script": ("build.sh", "-DFROM_FLAG=0", "-DFROM_FLAG=0N"),
    "a static library": ("lib/static.c", "return 0", "return N + 0"),
    "a shared library": ("lib/shared.c", "return 0", "return N + 0"),
    "a plugin": ("lib/plugin.c", "= 0", "= N + 0"),
    "the test's script": ("test.sh", "+ 0 +", "+ N + 0 +"),
    "a script that the script reads": ("common.sh", "=0", "=0N"),
    "a data file": ("data/limits", "0", "0N"),
    "an argument in csnake.yml": ("csnake.yml", 'test.sh, "0"', 'test.sh, "0N"'),
    "a variable in csnake.yml": ("csnake.yml", 'FROM_ENV: "0"', 'FROM_ENV: "0N"'),
}

# These always turn their knob.
HARMFUL_EDITS = {
    "a deleted line": ("src/knobs.c", "  capped = 0;\n", ""),
    "members in another order": ("src/knobs.c", "  int copies;\n  int spare;\n", "  int spare;\n  int copies;\n"),
    "another include of known headers": ("src/knobs.c", '"calm.h"', '"wild.h"'),
}
