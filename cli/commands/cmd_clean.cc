// clean: deletes what csnake has stored, and says how much that is.
#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/command.h"
#include "cli/terminal/sizes.h"
#include "store/campaign/folder.h"

namespace csnake::cli {
namespace {

class CleanCommand final : public Command {
 public:
  const char* name() const override { return "clean"; }
  const char* help() const override {
    return "Delete what is stored and can be made again; with --all the runs and trials, too";
  }
  const char* example() const override { return "csnake clean --all --dry-run"; }
  void AddFlags(CLI::App& app) override {
    app.add_flag("--all", all_, "Also delete the runs and soak trials");
    app.add_flag("--dry-run", dry_, "Only say what would be deleted");
  }

  int Run(const Globals& globals) override {
    const auto config = LoadConfig(globals);
    if (!config) return Report(config.error());
    std::vector<store::Part> parts, stays;
    for (const store::Part& part : store::PartsOf(config->root))
      (all_ || part.made_again ? parts : stays).push_back(part);
    if (!dry_)
      if (auto good = store::Delete(config->root, parts); !good) return Report(good.error());
    uint64_t bytes = 0;
    for (const store::Part& part : parts) {
      bytes += part.bytes;
      Print(fmt::format("{:>9}  .csnake/{}: {}\n", FormatSize(part.bytes), part.name, part.what));
    }
    for (const store::Part& part : stays)
      Print(fmt::format("{:>9}  .csnake/{}: {}; kept, --all deletes them\n", FormatSize(part.bytes), part.name,
                        part.what));
    Print(parts.empty() ? "nothing to delete\n"
                        : fmt::format("{} {}\n", FormatSize(bytes), dry_ ? "would be freed" : "freed"));
    return kPass;
  }

 private:
  bool all_ = false, dry_ = false;
};

}  // namespace

std::unique_ptr<Command> MakeClean() { return std::make_unique<CleanCommand>(); }

}  // namespace csnake::cli
