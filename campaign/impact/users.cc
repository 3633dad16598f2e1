#include "campaign/impact/users.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace csnake::impact {

Hooked::Hooked(const model::Catalogue& catalogue) {
  for (const auto& [id, site] : catalogue.sites)
    if (const model::Function* function = catalogue.Find(site.function); function != nullptr && site.excluded.empty())
      by_file_[function->file].insert(function);
}

std::vector<Extent> Hooked::In(const std::string& file, const SourceText& text) const {
  std::vector<Extent> extents;
  if (const auto found = by_file_.find(file); found != by_file_.end())
    for (const model::Function* function : found->second)
      extents.push_back({function->line, text.EndOfBody(function->line), function->name});
  return extents;
}

Users::Users(const Sources& sources, const Hooked& hooked) {
  for (const std::string& file : sources.files) {
    if (const auto text = sources.text_of(file))
      AddFile(file, *text, hooked, sources.of_tests.contains(file));
    else
      absent_ = file;
  }
  for (size_t i = 0; i < parts_.size(); ++i) {
    in_file_[parts_[i].file].insert(i);
    for (const std::string& word : parts_[i].code.words) users_[word].insert(i);
    for (const std::string& name : parts_[i].code.names) named_[name].insert(i);
  }
}

void Users::AddFile(const std::string& file, const std::string& content, const Hooked& functions, bool of_tests) {
  const SourceText text(content);
  const std::vector<Extent> hooked = functions.In(file, text);
  for (const Extent& extent : hooked) {
    Declaration code{.kind = Declaration::Kind::kFunction,
                     .names = {extent.function.substr(extent.function.rfind(':') + 1)},
                     .begin = extent.begin,
                     .end = extent.end};
    code.words = text.Words(extent.begin, extent.end, code.names);
    code.words.insert(text.conditions().begin(), text.conditions().end());
    parts_.push_back({file, extent.function, std::move(code)});
  }
  auto declarations = text.Declarations();
  if (!declarations) {
    unreadable_.insert(file);
    parts_.push_back({file, "", {.words = text.Words()}, of_tests});  // It has no name, and may use anything.
    return;
  }
  for (Declaration& one : *declarations) {
    if (std::ranges::any_of(hooked,
                            [&](const Extent& extent) { return one.begin <= extent.begin && one.end == extent.end; }))
      continue;
    if (one.kind == Declaration::Kind::kMacro && !of_tests)
      one.kind = Declaration::Kind::kFunction, one.names = one.arguments;
    one.words.insert(text.conditions().begin(), text.conditions().end());
    auto assigned = one.kind == Declaration::Kind::kFunction && !of_tests ? text.Assigned(one.begin, one.end)
                                                                          : std::set<std::string>();
    parts_.push_back({file, "", std::move(one), of_tests, std::move(assigned)});
  }
}

// What nobody calls by its name, such as an overridden function, is reached through its class.
Users::Places Users::Mentioning(size_t place) const {
  const Declaration& code = parts_[place].code;
  Places users;
  if (parts_[place].IsEnd()) return users;
  const auto add = [&](const std::string& name) {
    if (const auto found = users_.find(name); found != users_.end())
      users.insert(found->second.begin(), found->second.end());
  };
  for (const std::string& name : code.names) add(name);
  // Where the product has a name of test code, that is chance.
  const auto by_chance = [&](size_t user) { return parts_[place].of_tests && !parts_[user].of_tests; };
  std::erase_if(users, by_chance);
  const bool overrides = parts_[place].of_tests || code.words.contains("override") || code.words.contains("virtual");
  if ((users.empty() || overrides) && !code.owner.empty()) add(code.owner);
  std::erase_if(users, by_chance);
  return users;
}

Users::Places Users::CalledBy(size_t place) const {
  const Part& caller = parts_[place];
  Places called;
  if (caller.IsEnd() || caller.of_tests || caller.code.kind != Declaration::Kind::kFunction) return called;
  for (const std::string& word : caller.code.words)
    if (const auto found = named_.find(word); found != named_.end())
      for (const size_t i : found->second)
        if (parts_[i].code.kind == Declaration::Kind::kFunction) called.insert(i);
  for (const size_t i : in_file_.at(caller.file))  // Its lambdas.
    if (caller.code.begin <= parts_[i].code.begin && parts_[i].code.end <= caller.code.end) called.insert(i);
  return called;
}

Users::Places Users::Follow(Places open, Places (Users::*next)(size_t) const) const {
  Places all = open;
  while (!open.empty()) {
    const size_t place = open.extract(open.begin()).value();
    for (const size_t i : (this->*next)(place))
      if (all.insert(i).second) open.insert(i);
  }
  return all;
}

std::string Users::Add(size_t place, Used& used) const {
  const Places users = Follow({place}, &Users::Mentioning);
  bool found = false;
  for (const size_t i : Follow(users, &Users::CalledBy))
    if (!parts_[i].function.empty()) found = true, used.functions.insert(parts_[i].function);
  for (const size_t i : users) {
    const Part& user = parts_[i];
    if (user.function.empty() && user.code.kind == Declaration::Kind::kMacro)
      found = true, used.tests.insert(user.code.arguments);
    if (!user.IsEnd() && (user.code.names.empty() || user.code.cut_off))
      return "it has no name by which its users could be found";
    if (user.code.names.contains("main") && user.of_tests) return "a whole test program or load depends on it";
  }
  return found ? "" : "no function with sites and no test mentions it";
}

Used Users::Of(const ChangedLines& lines) const {
  if (!absent_.empty()) return {.unknown = "the text of " + absent_ + " that was compiled is not to be had"};
  Used used;
  Places done;
  for (const auto& [file, numbers] : lines)
    for (const int line : numbers) {
      const auto unknown = [&](const std::string& why) {
        return Used{.unknown = file + ":" + std::to_string(line) + " changed, and " + why};
      };
      if (unreadable_.contains(file)) return unknown("its braces do not match");
      Places around;
      if (const auto parts = in_file_.find(file); parts != in_file_.end())
        for (const size_t i : parts->second)
          if (parts_[i].code.begin <= line && line <= parts_[i].code.end) around.insert(i);
      if (around.empty()) return unknown("it is part of no declaration");
      for (const size_t i : around)
        if (const std::string why = done.insert(i).second ? Add(i, used) : ""; !why.empty()) return unknown(why);
      if (used.to_main.empty() && used.functions.contains("main")) used.to_main = file + ":" + std::to_string(line);
    }
  return used;
}

std::set<std::string> Users::HookedUsersOf(Places places) const {
  std::set<std::string> functions;
  for (const size_t i : Follow(std::move(places), &Users::Mentioning))
    if (!parts_[i].function.empty()) functions.insert(parts_[i].function);
  return functions;
}

std::set<std::string> Users::ReadersOf(std::set<std::string> assigned, const std::set<std::string>& called) const {
  for (const std::string& name : called)
    if (const auto found = named_.find(name); found != named_.end())
      for (const size_t i : found->second) assigned.insert(parts_[i].assigned.begin(), parts_[i].assigned.end());
  Places variables;
  for (const std::string& name : assigned)
    if (const auto found = named_.find(name); found != named_.end())
      for (const size_t i : found->second)
        if (parts_[i].code.kind == Declaration::Kind::kOther && !parts_[i].of_tests) variables.insert(i);
  return HookedUsersOf(std::move(variables));
}

std::set<std::string> Users::CallersOf(const std::string& function) const {
  const auto found = users_.find(function.substr(function.rfind(':') + 1));
  return found == users_.end() ? std::set<std::string>() : HookedUsersOf(found->second);
}

std::set<std::set<std::string>> Users::Tests() const {
  std::set<std::set<std::string>> tests;
  for (const Part& part : parts_)
    if (part.function.empty() && part.code.kind == Declaration::Kind::kMacro) tests.insert(part.code.arguments);
  return tests;
}

}  // namespace csnake::impact
