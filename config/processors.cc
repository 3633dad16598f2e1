#include "config/processors.h"

#include <sched.h>
#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <optional>
#include <sstream>
#include <vector>

#include "model/records.h"

namespace csnake::config {
namespace {

namespace fs = std::filesystem;

constexpr size_t kAffinitySets = 16;  // Of 1,024 processors each; Linux supports 8,192.

enum class Version : uint8_t { kOne, kTwo };

// A mounted cgroup hierarchy that can limit processor time.
struct Mount {
  Version version;
  fs::path root;  // The cgroup that is visible at `folder`.
  fs::path folder;
};

bool ListsCpu(std::string_view controllers) { return std::ranges::contains(model::Split(controllers, ','), "cpu"); }

// The kernel writes a blank in a path as \040.
std::string Unescaped(std::string_view text) {
  std::string plain;
  for (size_t i = 0; i < text.size(); ++i) {
    unsigned char code = 0;
    const char* const digits = text.data() + i + 1;
    const bool escaped =
        text[i] == '\\' && i + 3 < text.size() && std::from_chars(digits, digits + 3, code, 8).ptr == digits + 3;
    plain += escaped ? static_cast<char>(code) : text[i];
    if (escaped) i += 3;
  }
  return plain;
}

// A line of mountinfo is: id parent device root folder options [tags...] - type source options.
std::vector<Mount> MountsIn(const std::string& mountinfo) {
  std::vector<Mount> mounts;
  for (const std::string_view line : model::Split(mountinfo, '\n')) {
    const std::vector<std::string_view> fields = model::Split(line, ' ');
    const auto dash = std::ranges::find(fields, "-");
    if (dash - fields.begin() < 6 || fields.end() - dash < 4) continue;
    const bool two = dash[1] == "cgroup2";
    if (two || (dash[1] == "cgroup" && ListsCpu(dash[3])))
      mounts.push_back({two ? Version::kTwo : Version::kOne, Unescaped(fields[3]), Unescaped(fields[4])});
  }
  return mounts;
}

// A line of /proc/self/cgroup is id:controllers:path, and v2 lists no controllers.
std::optional<fs::path> OwnGroup(const std::string& groups, Version version) {
  for (const std::string_view line : model::Split(groups, '\n')) {
    const size_t first = line.find(':');
    const size_t second = first == std::string::npos ? first : line.find(':', first + 1);
    if (second == std::string::npos) continue;
    const std::string_view controllers = line.substr(first + 1, second - first - 1);
    if (version == Version::kTwo ? controllers.empty() : ListsCpu(controllers)) return line.substr(second + 1);
  }
  return std::nullopt;
}

// The folders from the top of the mount down to the group; none when the mount does not show the group.
std::vector<fs::path> FoldersOf(const Mount& mount, const fs::path& group) {
  std::vector<fs::path> folders = {mount.folder};
  for (const fs::path& part : group.lexically_relative(mount.root)) {
    if (part == "..") return {};
    if (part != ".") folders.push_back(folders.back() / part);
  }
  return folders;
}

// No limit is written as "max" in v2 and as -1 in v1.
std::optional<Processors> QuotaIn(const fs::path& folder, Version version, const FileReader& read) {
  const std::string file = folder / (version == Version::kTwo ? "cpu.max" : "cpu.cfs_quota_us");
  std::istringstream in(version == Version::kTwo ? read(file) : read(file) + " " + read(folder / "cpu.cfs_period_us"));
  int64_t quota_us = 0;
  int64_t period_us = 0;
  if (!(in >> quota_us >> period_us) || quota_us <= 0 || period_us <= 0) return std::nullopt;
  return Processors{static_cast<double>(quota_us) / static_cast<double>(period_us), "cgroup quota in " + file};
}

int Affinity() {
  std::vector<cpu_set_t> sets(kAffinitySets);
  const size_t bytes = sets.size() * sizeof(cpu_set_t);
  if (sched_getaffinity(0, bytes, sets.data()) == 0) return CPU_COUNT_S(bytes, sets.data());
  return static_cast<int>(sysconf(_SC_NPROCESSORS_ONLN));
}

std::string TextOf(const std::string& path) {
  std::ostringstream text;
  text << std::ifstream(path).rdbuf();
  return text.str();
}

}  // namespace

int Processors::Threads() const { return static_cast<int>(std::ceil(count)); }

Processors ProcessorsOf(int affinity, const FileReader& read) {
  Processors least{static_cast<double>(std::max(1, affinity)), "processor affinity"};
  const std::string groups = read("/proc/self/cgroup");
  for (const Mount& mount : MountsIn(read("/proc/self/mountinfo"))) {
    const auto group = OwnGroup(groups, mount.version);
    if (!group) continue;
    for (const fs::path& folder : FoldersOf(mount, *group))
      if (const auto quota = QuotaIn(folder, mount.version, read); quota && quota->count < least.count) least = *quota;
  }
  return least;
}

const Processors& UsableProcessors() {
  static const Processors kProcessors = ProcessorsOf(Affinity(), TextOf);
  return kProcessors;
}

}  // namespace csnake::config
