#include "store/campaign/inputs.h"

#include <xxhash.h>

#include <filesystem>
#include <utility>
#include <vector>

#include "model/records.h"
#include "store/programs/binary_catalogue.h"
#include "store/programs/elf_file.h"

namespace csnake::store {
namespace {

namespace fs = std::filesystem;
using model::Result;

constexpr std::string_view kInputs = "inputs", kBuilds = "builds", kWorkTree = "work-tree", kLookups = "lookups",
                           kTestDefinitions = "test-definitions";
constexpr size_t kFields = 4;

// These records are lines of four fields: kind, name, value, users.
std::string Line(std::string_view kind, std::string_view name, std::string_view value, std::string_view users = "") {
  return std::string(kind) + "\t" + model::Escape(name) + "\t" + model::Escape(value) + "\t" + std::string(users) +
         "\n";
}

Result<void> ForEachLine(std::string_view text, const auto& read) {
  for (const std::string_view line : model::Split(text, '\n')) {
    const std::vector<std::string_view> fields = model::Split(line, '\t');
    if (line.empty()) continue;
    if (fields.size() != kFields || !read(fields[0], model::Unescape(fields[1]), model::Unescape(fields[2]), fields[3]))
      return model::Fail(model::Code::kCorrupt,
                         "the campaign's record of its inputs cannot be read; start anew with `csnake run --fresh`");
  }
  return {};
}

using Hashes = std::map<std::string, uint64_t>;

Result<std::optional<Hashes>> ReadHashes(const Campaign& campaign, std::string_view record) {
  const auto text = campaign.ReadRecord(record);
  if (!text) return std::unexpected(text.error());
  if (!*text) return std::nullopt;
  Hashes hashes;
  const auto read = [&](std::string_view, const std::string& name, const std::string& value, std::string_view) {
    const std::optional<uint64_t> hash = model::FromHex(value);
    return hash && hashes.emplace(name, *hash).second;
  };
  if (auto good = ForEachLine(**text, read); !good) return std::unexpected(good.error());
  return hashes;
}

// An empty line keeps an empty list apart from a deleted record.
std::string HashesText(std::string_view kind, const Hashes& hashes) {
  std::string text = "\n";
  for (const auto& [name, hash] : hashes) text += Line(kind, name, model::ToHex(hash));
  return text;
}

std::string SourceName(uint64_t content) { return "source/" + model::ToHex(content); }

}  // namespace

Result<std::optional<Inputs>> ReadInputs(const Campaign& campaign) {
  const auto stored = campaign.ReadRecord(kInputs);
  if (!stored) return std::unexpected(stored.error());
  const std::optional<std::string>& text = *stored;
  if (!text) return std::nullopt;
  Inputs inputs;
  const auto read = [&](std::string_view kind, const std::string& name, const std::string& value,
                        std::string_view users) {
    if (kind == "file") {
      inputs.files[name] = {.digest = value, .tests = users.contains('t'), .soaks = users.contains('s')};
      return true;
    }
    const std::optional<uint64_t> number = model::FromHex(value);
    if (!number) return false;
    if (kind == "tests") inputs.tests = *number;
    if (kind == "time_limits") inputs.time_limits = *number;
    if (kind == "faults") inputs.faults = *number;
    if (kind == "owed_rest") inputs.owed_rest = true;
    if (kind == "soak") inputs.soaks[name] = *number;
    if (kind == "owed_site") inputs.owed_sites.insert({*number});
    return true;
  };
  if (auto good = ForEachLine(*text, read); !good) return std::unexpected(good.error());
  return inputs;
}

Result<void> WriteInputs(const Inputs& inputs, Campaign& campaign) {
  std::string text =
      Line("tests", "", model::ToHex(inputs.tests)) + Line("time_limits", "", model::ToHex(inputs.time_limits));
  text += Line("faults", "", model::ToHex(inputs.faults)) + (inputs.owed_rest ? Line("owed_rest", "", "0") : "");
  for (const auto& [path, input] : inputs.files)
    text += Line("file", path, input.digest, std::string(input.tests ? "t" : "") + (input.soaks ? "s" : ""));
  for (const auto& [name, hash] : inputs.soaks) text += Line("soak", name, model::ToHex(hash));
  for (const model::SiteId site : inputs.owed_sites) text += Line("owed_site", "", model::ToHex(site.value));
  return campaign.WriteRecord(kInputs, text);
}

Result<std::optional<WorkTree>> ReadWorkTree(const Campaign& campaign) { return ReadHashes(campaign, kWorkTree); }

Result<void> WriteWorkTree(const std::optional<WorkTree>& tree, Campaign& campaign) {
  return campaign.WriteRecord(kWorkTree, tree ? HashesText("file", *tree) : "");
}

Result<Lookups> ReadLookups(const Campaign& campaign) {
  const auto lookups = ReadHashes(campaign, kLookups);
  if (!lookups) return std::unexpected(lookups.error());
  return lookups->value_or(Lookups());
}

Result<Lookups> ReadTestDefinitions(const Campaign& campaign) {
  const auto definitions = ReadHashes(campaign, kTestDefinitions);
  return definitions ? Result<Lookups>(definitions->value_or(Lookups())) : std::unexpected(definitions.error());
}

Result<void> WriteTestDefinitions(const Lookups& definitions, Campaign& campaign) {
  return definitions.empty() ? Result<void>()
                             : campaign.WriteRecord(kTestDefinitions, HashesText("ctest", definitions));
}

Result<void> WriteLookups(const Lookups& lookups, Campaign& campaign) {
  return campaign.WriteRecord(kLookups, HashesText("lookup", lookups));
}

Result<Builds> ReadBuilds(const Campaign& campaign) {
  const auto text = campaign.ReadRecord(kBuilds);
  if (!text) return std::unexpected(text.error());
  Builds builds;
  const auto read = [&](std::string_view, const std::string& path, const std::string& value, std::string_view) {
    std::optional<model::BuildRecord> record = model::DecodeBuildRecord(value);
    return record && builds.emplace(path, *std::move(record)).second;
  };
  if (auto good = ForEachLine(text->value_or(""), read); !good) return std::unexpected(good.error());
  return builds;
}

Result<void> WriteBuilds(const Builds& builds, Campaign& campaign) {
  std::string text;
  for (const auto& [path, record] : builds) text += Line("build", path, model::Encode(record));
  return campaign.WriteRecord(kBuilds, text);
}

// A first byte keeps an empty source apart from a deleted record.
Result<std::optional<std::string>> ReadSource(const Campaign& campaign, uint64_t content) {
  const auto stored = campaign.ReadRecord(SourceName(content));
  if (!stored) return stored;
  return stored->transform([](const std::string& text) { return text.substr(1); });
}

Result<void> WriteSource(uint64_t content, const std::optional<std::string>& text, Campaign& campaign) {
  return campaign.WriteRecord(SourceName(content), text ? "=" + *text : "");
}

uint64_t ContentHash(std::string_view bytes) { return XXH3_64bits(bytes.data(), bytes.size()); }

std::optional<std::string> DigestOf(const std::string& path) {
  std::error_code error;
  if (fs::is_regular_file(path, error)) {
    auto id = BuildId(path);
    return id ? std::optional(*std::move(id)) : std::nullopt;
  }
  uint64_t names = 0;
  for (fs::directory_iterator at(path, error); !error && at != fs::directory_iterator(); at.increment(error))
    if (const std::string name = at->path().filename().string(); !name.starts_with('.') && name != "__pycache__")
      names += model::Hash(name);
  return error ? std::nullopt : std::optional("folder-" + model::ToHex(names));
}

std::optional<model::BuildRecord> BuildRecordOf(const std::string& path) {
  const auto file = MappedFile::Map(path);
  return file ? model::DecodeBuildRecord(file->bytes()) : std::nullopt;
}

}  // namespace csnake::store
