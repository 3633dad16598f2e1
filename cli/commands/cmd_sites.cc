// sites: the catalogue, read from the instrumented programs themselves.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include "campaign/setup/doctor/catalogue.h"
#include "cli/command.h"
#include "config/glob.h"
#include "report/formats/json.h"

namespace csnake::cli {
namespace {

using model::Code;
using model::Fail;
using model::Result;

class SitesCommand final : public Command {
 public:
  const char* name() const override { return "sites"; }
  const char* help() const override { return "List the sites of the instrumented programs"; }
  const char* example() const override { return "csnake sites list --kind throw --why"; }
  void AddFlags(CLI::App& app) override {
    app.add_option("--kind", kind_, "Only this kind")
        ->check(CLI::IsMember({"throw", "error_return", "library_error", "negation", "detector", "delay"}));
    app.add_option("--file", file_, "Only files that match this pattern")->type_name("GLOB");
    app.add_option("--function", function_, "Only functions that match this pattern")->type_name("GLOB");
    app.add_flag("--why", why_, "Also list what was left out, and give the reason for each decision");
    app.add_flag("--unhooked-limits", unhooked_limits_,
                 "Only the comparisons with a clock or a limit that are no sites");
    app.require_subcommand(1);
    app.add_subcommand("list", "List all sites, one line each")
        ->fallthrough()
        ->add_option("BINARY", binaries_, "Programs instead of those in csnake.yml");
    show_ = app.add_subcommand("show", "Show one site with its guard condition")->fallthrough();
    show_->add_option("ID", id_, "A site's id, or a prefix of it")->required();
  }
  int Run(const Globals& globals) override {
    config::Config config;
    if (binaries_.empty()) {
      auto loaded = LoadConfig(globals);
      if (!loaded) return Report(loaded.error());
      config = *std::move(loaded);
    }
    const auto code = doctor::ReadHookedCode(config, binaries_);
    if (!code) return Report(code.error());
    return show_->parsed() ? Show(code->catalogue) : List(globals, code->catalogue);
  }

 private:
  bool Wanted(const model::Catalogue& catalogue, const model::Site& site) const {
    if (site.kind == model::Kind::kBranch ||
        (unhooked_limits_ ? !doctor::IsUnhookedLimit(site) : !site.excluded.empty() && !why_))
      return false;
    if (!kind_.empty() && model::ToName(site.kind) != kind_) return false;
    if (!file_.empty() && !config::MatchesGlob(file_, site.file)) return false;
    const model::Function* function = catalogue.Find(site.function);
    return function_.empty() || (function && config::MatchesGlob(function_, function->name));
  }

  std::string Reason(const model::Site& site) const {
    if (!site.excluded.empty()) return "  left out: " + site.excluded;
    return why_ && !site.basis.empty() ? "  because it " + site.basis : "";
  }

  int List(const Globals& globals, const model::Catalogue& catalogue) const {
    std::vector<const model::Site*> sites;
    for (const auto& [id, site] : catalogue.sites)
      if (Wanted(catalogue, site)) sites.push_back(&site);
    std::ranges::sort(sites, {}, [](const model::Site* s) { return std::tuple(s->file, s->line, s->column, s->id); });
    if (unhooked_limits_) doctor::SortByThreshold(catalogue, sites);
    std::string text;
    size_t hooked = 0;
    for (const model::Site* site : sites) {
      hooked += site->excluded.empty();
      if (globals.json()) {
        text += report::ToJson(catalogue, *site) + "\n";
        continue;
      }
      const model::Function* function = catalogue.Find(site->function);
      text +=
          fmt::format("{}  {:<13} {}:{}:{}  {}  `{}`{}\n", model::ToHex(site->id.value), model::ToName(site->kind),
                      site->file, site->line, site->column, function ? function->name : "?", site->text, Reason(*site));
    }
    if (why_) text += UnitsWithoutHooks(globals, catalogue);
    Print(text);
    if (unhooked_limits_) {
      if (!globals.json()) Print(fmt::format("{} left out\n", sites.size()));
      return kPass;
    }
    if (hooked == 0)
      return Report({Code::kNothingToTest,
                     "no site matches; widen the filters, or `csnake sites list --why` tells what was left out"});
    if (!globals.json())
      Print(fmt::format("{} sites{}\n", hooked, why_ ? fmt::format(", {} left out", sites.size() - hooked) : ""));
    return kPass;
  }

  // Units that could not be hooked; filters by kind or function say nothing about them.
  std::string UnitsWithoutHooks(const Globals& globals, const model::Catalogue& catalogue) const {
    std::string text;
    for (const auto& [file, reason] : catalogue.units) {
      if (reason.empty() || (!file_.empty() && !config::MatchesGlob(file_, file))) continue;
      text += globals.json() ? nlohmann::ordered_json{{"unit", file}, {"excluded", reason}}.dump(
                                   -1, ' ', false, nlohmann::json::error_handler_t::replace) +
                                   "\n"
                             : fmt::format("unit              {}  no sites: {}\n", file, reason);
    }
    return text;
  }

  int Show(const model::Catalogue& catalogue) const {
    std::vector<const model::Site*> sites;
    for (const auto& [id, site] : catalogue.sites)
      if (model::ToHex(id.value).starts_with(id_)) sites.push_back(&site);
    if (sites.size() != 1)
      return Report({Code::kInvalidArgument,
                     fmt::format("{} sites begin with `{}`; `csnake sites list` shows the ids", sites.size(), id_)});
    Print(report::ToJson(catalogue, *sites.front()) + "\n");
    return kPass;
  }

  CLI::App* show_ = nullptr;
  std::string kind_, file_, function_, id_;
  std::vector<std::string> binaries_;
  bool why_ = false;
  bool unhooked_limits_ = false;
};

}  // namespace

std::unique_ptr<Command> MakeSites() { return std::make_unique<SitesCommand>(); }

}  // namespace csnake::cli
