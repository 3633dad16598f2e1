// config/config.h — what csnake.yml, the environment and the flags say together.
//
//   csnake.yml (found upwards) => Load() => Config, with the origin of every value => all commands
//
// Flags win over the environment, the environment over the file, the file over the defaults below. An unknown key is an
// error that names line, column and the nearest known key. Durations need a unit. To add a scalar key: 1. a member
// here, 2. a row in settings.cc, 3. the key in schema.json with what it means, 4. a case in the test.
//
// Threads: a Config is a value; Load() has no shared state.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "config/soaks/metrics.h"
#include "config/tests/library.h"
#include "config/units.h"
#include "model/status.h"

namespace csnake::config {

enum class Origin { kDefault, kFile, kEnvironment, kFlag };
std::string_view ToName(Origin origin);

// One entry of `tests`.
struct Test {
  std::string adapter;      // gtest, catch2, doctest, boost, ctest, command, list.
  std::string name = {};    // Of a command. Of list: goes before the names of its tests.
  std::string binary = {};  // Relative to root; for command and list: the instrumented program they run, if named.
  std::vector<std::string> run =
      {};                // Of command and list: arguments, the first is the program. "{test}": the test's name.
  int cpus = 1;          // How many of the parallel jobs it counts for.
  std::string dir = {};  // Where its tests run, relative to root; empty: root. Of ctest: the build folder.
  std::map<std::string, std::string> env = {};  // Variables that its tests and their listing get.
  std::string match = {};                       // Regular expression: only tests in whose name it is found.
  // Of list: the command that prints a name in each line; `match` picks it out.
  std::vector<std::string> list = {};
  std::vector<std::string> private_paths = {};  // Each run gets its own copy of these; relative to root.
  std::vector<std::string> work = {};           // A command that gives the servers work during a strike.

  bool operator==(const Test&) const = default;
};

// `recovery` of a soak or an event: the times beyond which an event fails the gate. 0: there is no bound.
struct RecoveryBounds {
  int64_t unavailable_ns = 0;
  int64_t back_ns = 0;

  bool operator==(const RecoveryBounds&) const = default;
};

// One entry of a soak's `events`, or an automatic one: something that happens to the running system, and ends.
struct SoakEvent {
  std::string name;
  std::string kind = "run";  // Its key, and its name in model/disturb/.
  // Servers, roles and the words of victims.h; or one program of the system, by its path relative to root.
  std::vector<std::string> victims = {};
  bool of_server = false;             // It has victims, and they are no program.
  std::vector<std::string> run = {};  // A command.
  std::string match = {};             // Only a program's processes in whose command line this expression is found.
  std::vector<std::string> to = {};   // The other ends of the links that it strikes; empty: all.
  int level = 0;                      // Of a kind that takes a number.
  int64_t length_ns = 0;              // 0: the search chooses it, or the kind has none.
  RecoveryBounds recovery = {};       // Each that is set goes before the soak's.
  bool automatic = false;
  bool by_default = false;  // It is automatic, and no `auto_events` names its kind.
  std::string stress = {};  // Of `slow`: its name in model/disturb/, and the cost of an iteration.
  int64_t cost_ns = 0;
  int64_t jump_ns = 0;  // Of `clock_jump`; 0: the usual one.

  // With `then` or `repeat`: the faults of one round (schedule.h). `length_ns` then spans all rounds, and the other fields
  // above are those of the first fault.
  std::vector<SoakEvent> faults = {};
  int repeat = 1;
  int64_t every_ns = 0;
  // Of such a fault: its time in the round, and whether it waits until the victims of the fault before it run again.
  int64_t begin_ns = 0;
  bool strikes_recovery = false;

  bool operator==(const SoakEvent&) const = default;
};

// When a server can be used. At most one is set; none: as soon as it runs.
struct Ready {
  std::string port = {};              // The NAME of a {port:NAME}, or a number: it accepts connections.
  std::string log = {};               // Its output has this text.
  std::vector<std::string> run = {};  // This command ends with 0.

  bool operator==(const Ready&) const = default;
};

// One entry of a soak's `servers`: a program that CSnake starts, and so can start again.
struct Server {
  std::string name;
  std::vector<std::string> run;
  std::map<std::string, std::string> env = {};
  std::vector<std::string> after = {};               // Servers that are ready before it starts.
  std::vector<std::vector<std::string>> setup = {};  // Commands that prepare its empty {dir}, such as initdb.
  Ready ready = {};
  std::string user = {};                          // As whom root runs its commands.
  std::map<std::string, std::string> files = {};  // By path in its {dir}: the text, with placeholders.
  std::vector<std::string> executable = {};       // Of these paths: their template can be executed.
  std::string group = {};                         // The name of the entry whose `count` has made it.
  bool restarts = false;                          // It is started again whenever it ends by itself.
  int stop_signal = 0;                            // Only its first process gets it. 0: all get SIGTERM.
  // Commands that prepare its empty {dir} in a join, in place of `setup`.
  std::vector<std::vector<std::string>> replace = {};
  // Commands before `setup` whose result later systems get as a copy.
  std::vector<std::vector<std::string>> setup_once = {};
  std::vector<std::string> templates = {};  // From which `files` were read, as csnake.yml names them.

  bool operator==(const Server&) const = default;
};

// The Prometheus metric from which the health or a signal comes.
struct Scrape {
  std::vector<std::string> urls = {};  // One for each member; empty: the number has another source.
  std::string selector = {};           // `metric` as the file has it.
  Metric metric = {};
  bool sums = false;           // Otherwise the worst member counts.
  std::string type = {};       // counter or gauge; empty: the page tells.
  bool may_be_absent = false;  // Without any series the value is 0.
  std::string place = {};      // File and line, for a URL that cannot be read.

  bool operator==(const Scrape&) const = default;
};

// One entry of a soak's `signals`: a further number that belongs to its health. At least one bound is set.
struct Signal {
  std::string name;
  std::vector<std::string> run = {};  // A command that prints it; empty: the load does.
  std::string line = {};              // "lag: {number}"; empty: any number that the command prints.
  std::optional<double> at_least = {};
  std::optional<double> at_most = {};
  Scrape scrape = {};  // In place of `run` and `line`.

  bool operator==(const Signal&) const = default;
};

// A soak's `timeouts`: how long CSnake waits for its programs, on the trial's clock. timeouts.h has their keys.
struct Timeouts {
  int64_t setup_ns = 0;                        // For each command of a `setup`; 0: run.timeout.max.
  int64_t ready_ns = 60'000'000'000;           // From a server's first start until it is ready.
  int64_t ready_command_ns = 5'000'000'000;    // For each run of the command of `ready`.
  int64_t load_ns = 600'000'000'000;           // From the start of the load until it reports its health.
  int64_t health_command_ns = 10'000'000'000;  // For each run of the command of `health`.
  int64_t event_ns = 15'000'000'000;           // For the end of an event. Then the watch begins.
  int64_t reach_ns = 5'000'000'000;            // Until the system reaches the fault point of a trigger.
  // From SIGTERM to SIGKILL. A system that ignores SIGTERM costs this much at each end.
  int64_t stop_ns = 3'000'000'000;
  int64_t frozen_ns = 2'000'000'000;  // For a program that a signal has stopped, and no event has paused.

  bool operator==(const Timeouts&) const = default;
};

// One entry of a soak's `limits`: automatic events after which the system is documented to need an operator.
struct DeclaredLimit {
  std::string name;  // Of one event, or of a kind.
  std::string reason;
  std::string kind = {};

  bool operator==(const DeclaredLimit&) const = default;
};

// One entry of `soaks`: a command that keeps the system under steady load until it is ended.
struct Soak {
  std::string name;
  std::vector<std::string> run;
  std::string dir = {};  // Relative to root; empty: root.
  std::map<std::string, std::string> env = {};
  // Setting and its values: each choice is a soak of its own.
  std::vector<std::pair<std::string, std::vector<std::string>>> vary = {};
  int64_t warmup_ns = 3'000'000'000;         // From the start until its rates are looked at.
  std::string health = {};                   // A line that it prints, with the number: "ops/s: {number}".
  std::vector<std::string> health_run = {};  // Or a command that prints a number.
  std::vector<SoakEvent> events = {};
  int cpus = 1;                                      // How many of the parallel jobs it counts for.
  std::vector<Server> servers = {};                  // With them, `run` is the load alone.
  std::vector<std::vector<std::string>> setup = {};  // Commands between the start of the servers and the load.
  double rate = 0;                                   // What {rate} stands for; 0: the soak has none.
  std::string health_tool = {};                      // Or the name of a load tool whose output CSnake knows.
  std::string health_counter = {};                   // Or a line with a running total: "done: {number}".
  // What CSnake may change in search of a vulnerable state.
  std::vector<std::string> conditions = {"rate", "cost", "clocks"};
  Timeouts timeouts = {};
  std::vector<Signal> signals = {};
  int64_t longest_timeout_ns = 0;  // Of the system and its clients; 0: the file does not say.
  RecoveryBounds recovery = {};
  int64_t dir_limit_bytes = 0;  // Of each {dir}; 0: the default.
  // Automatic events of the kinds that the file neither names nor rules out. Only the search tries them.
  std::vector<SoakEvent> searched_events = {};
  bool names_conditions = false;                               // The file has `conditions`.
  std::map<std::string, std::vector<std::string>> roles = {};  // Each command prints the servers that hold its role.
  std::map<std::string, int64_t> scales = {};  // Placeholders that the search raises, at today's values.
  std::vector<std::string> verify = {};        // A command that fails when a recovery has left damage.
  int64_t horizon_ns = 0;                      // A recovery may take this long; 0: the file does not say.
  Scrape health_scrape = {};                   // In place of the other sources of health.
  // Each repeats an event that restarts a server, while that server recovers. No file asks for them.
  std::vector<SoakEvent> double_events = {};
  std::vector<DeclaredLimit> limits = {};
  std::vector<Server> other_build = {};  // `servers` as the previous one of `builds` has them; empty without that key.

  bool AsksForHealth() const { return !health_run.empty() || !health_scrape.urls.empty(); }  // The load prints none.
  bool ReportsHealth() const {
    return !health.empty() || AsksForHealth() || !health_tool.empty() || !health_counter.empty();
  }
  bool operator==(const Soak&) const = default;
};

// One entry of `faults.exclude`: faults in these functions or files are not injected.
struct Exclusion {
  std::string function;  // Glob over qualified names; empty: any.
  std::string file;      // Glob over paths relative to root; empty: any.
  std::string reason;

  bool operator==(const Exclusion&) const = default;
};

// `gate`: what fails a build. The two files are committed; their paths are relative to root.
struct Gate {
  std::vector<std::string> fail_on = {"new-confirmed", "new-damage", "slower-recovery"};
  std::string baseline = "csnake-baseline.json";
  std::string triage = "csnake-triage.yml";

  bool operator==(const Gate&) const = default;
};

// One entry of `profiles`: options by name. A flag of the command goes over it.
struct Profile {
  std::optional<Budget> budget = {};  // Absent: the command's own default.
  std::string changed_since = {};     // A git revision, "auto", or empty.

  bool operator==(const Profile&) const = default;
};

struct Config {
  std::string file;  // Absolute path of csnake.yml; empty when there is none.
  std::string root;  // Absolute path of project.root.

  std::string name;                           // project.name; default: name of the root directory.
  std::vector<std::string> include = {"**"};  // project.include
  std::vector<std::string> exclude;           // project.exclude
  std::vector<Test> tests;
  std::vector<std::string> programs;  // Instrumented programs that tests and soaks start, relative to root.
  std::vector<Soak> soaks;
  int64_t delay_max_total_ns = 5'000'000'000;  // faults.delay.max_total
  std::vector<std::string> error_types;        // faults.error_types: qualified names, as the target spells them
  std::string sleep;  // faults.sleep: what a coroutine awaits to sleep, by its qualified name; empty: none
  std::vector<std::string> clocks;           // faults.clocks: functions that return a time, as the target spells them
  std::vector<Exclusion> exclusions;         // faults.exclude
  std::vector<LibraryCall> library;          // faults.library, before the shipped tables.
  int repeat_min = 3;                        // run.repeat.min
  int repeat_max = 12;                       // run.repeat.max
  int jobs = 0;                              // run.jobs; 0: auto.
  std::string clock = "auto";                // run.clock: auto, simulated or real.
  double timeout_factor = 10;                // run.timeout.factor, of the median profile run.
  int64_t timeout_min_ns = 5'000'000'000;    // run.timeout.min
  int64_t timeout_max_ns = 900'000'000'000;  // run.timeout.max
  double fdr = 0.05;                         // analyze.fdr
  std::string compat = "chain";              // analyze.compat
  int length_max = 8;                        // analyze.length_max
  Gate gate;
  std::map<std::string, Profile> profiles;
  Profile profile;  // Of `profiles`, the one that --profile named; nothing is set in it when none was.

  std::map<std::string, Origin, std::less<>> origins;  // By dotted key, "run.jobs"; absent: the default.
};

struct Sources {
  std::string directory = ".";                             // Where the search for csnake.yml begins.
  std::string file;                                        // An explicit file instead of the search.
  std::string profile = {};                                // Name of one of `profiles`; empty: none.
  std::vector<std::pair<std::string, std::string>> flags;  // Dotted key and text: {"run.jobs", "4"}.
  std::map<std::string, std::string> environment;          // See CurrentEnvironment().
};

// The variables of this process that begin with CSNAKE_. Undocumented ones are ignored by Load().
std::map<std::string, std::string> CurrentEnvironment();

// Path of the nearest csnake.yml in `directory` or above it; empty when there is none.
std::string FindFile(const std::string& directory);

// Without a csnake.yml the result holds the defaults, an empty `file`, and `directory` as root.
// Errors: kNotFound         `file` was named and does not exist;
//         kInvalidArgument  file:line:column, what is wrong, what is expected.
model::Result<Config> Load(const Sources& sources);

// For `csnake help config`: every key with its effective value and origin, by section.
struct Effective {
  std::string key;
  std::string value;
  Origin origin = Origin::kDefault;
  std::string environment = {};  // The variable that sets it; empty when there is none.
  std::string meaning = {};      // One sentence, without a full stop.
};
std::vector<Effective> Explain(const Config& config);

// Hash over every value that changes what a run does; moves of the project do not change it.
uint64_t HashOf(const Config& config);

}  // namespace csnake::config
