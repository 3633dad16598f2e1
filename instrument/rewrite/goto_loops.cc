// Of FunctionRewriter: loops that a goto to an earlier label closes. One site a label.
//
//   { csnake_loop l = {0}; ...; csnake_goto_leave(&l); again: csnake_goto_iterate(F, S, &l, keep); ... goto
//     again; csnake_goto_leave(&l); ... }
//
// The loop's region goes from the label to the last statement of its block that holds a jump back. Whatever leaves the
// block ends the loop; a jump from the region to a later label of the same block says so.
#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <vector>

#include "instrument/rewrite/function_rewriter.h"
#include "instrument/sites/loop_kinds.h"

namespace csnake::instrument {

using clang::CompoundStmt;
using clang::LabelStmt;
using clang::Stmt;

// In a block. Each jump tells all loops that it leaves, so the text to compile grows with the square of their number: a
// scanner of 250 states took ten times as long as without hooks.
constexpr size_t kLoopsMax = 32;

struct Jump {
  size_t from = 0, to = 0;  // Offsets in the text, where the jump and its label begin.
  const clang::GotoStmt* stmt = nullptr;
};

// The jumps of a function, in the order of its text. Generated scanners have thousands: nothing here
// looks at each of them for each label.
class Jumps {
 public:
  using Offset = std::function<size_t(clang::SourceLocation)>;

  Jumps(const Stmt* function_body, Offset offset) : offset_(std::move(offset)) {
    ForEachStmt(function_body, [&](const Stmt* stmt) {
      if (const auto* taken = llvm::dyn_cast<clang::AddrLabelExpr>(stmt))
        taken_.push_back(Begin(taken->getLabel()->getStmt()));
      if (const auto* jump = llvm::dyn_cast<clang::GotoStmt>(stmt))
        all_.push_back({Begin(jump), Begin(jump->getLabel()->getStmt()), jump});
      return true;
    });
    std::ranges::sort(all_, {}, &Jump::from);
    for (const Jump& jump : all_)
      if (jump.to < jump.from) jumped_back_.insert(jump.to);
  }

  size_t Begin(const Stmt* stmt) const { return offset_(stmt->getBeginLoc()); }
  bool IsWithin(size_t place, const Stmt* first, const Stmt* last) const {
    return Begin(first) <= place && place <= offset_(last->getEndLoc());
  }
  std::span<const Jump> In(const Stmt* stmt) const {
    const auto first = std::ranges::lower_bound(all_, Begin(stmt), {}, &Jump::from);
    return {first, std::ranges::upper_bound(all_, offset_(stmt->getEndLoc()), {}, &Jump::from)};
  }
  bool ComeBackTo(const LabelStmt* label) const { return jumped_back_.contains(Begin(label)); }

  // Whether one from outside the block, or a computed one, can come to a label in it.
  bool Enter(const CompoundStmt* block) const {
    return std::ranges::any_of(taken_, [&](size_t label) { return IsWithin(label, block, block); }) ||
           std::ranges::any_of(all_, [&](const Jump& jump) {
             return IsWithin(jump.to, block, block) && !IsWithin(jump.from, block, block);
           });
  }

 private:
  Offset offset_;
  std::vector<Jump> all_;
  std::vector<size_t> taken_;  // Labels whose address is taken.
  std::set<size_t> jumped_back_;
};

namespace {

// From the label to the last jump back that control gets to from there; empty when it gets to none: `error: ...;
// return; late: ...; goto error;`.
std::vector<const Stmt*> RegionOf(const Jumps& jumps, const CompoundStmt* block, const LabelStmt* label) {
  std::vector<const Stmt*> region(std::find(block->body_begin(), block->body_end(), label), block->body_end());
  std::vector<size_t> begins;
  for (const Stmt* stmt : region) begins.push_back(jumps.Begin(stmt));
  size_t length = 0;
  std::vector<bool> reached(region.size());
  for (std::vector<size_t> open = {0}; !open.empty();) {
    size_t i = open.back();
    open.pop_back();
    for (bool goes_on = true; goes_on && i < region.size() && !reached[i]; ++i) {
      reached[i] = true;
      for (const Jump& jump : jumps.In(region[i])) {
        if (jump.to == begins.front()) length = std::max(length, i + 1);
        if (jumps.IsWithin(jump.to, region.front(), region.back()))
          open.push_back(static_cast<size_t>(std::ranges::upper_bound(begins, jump.to) - begins.begin()) - 1);
      }
      const Stmt* last = region[i];
      while (const auto* labelled = llvm::dyn_cast<LabelStmt>(last)) last = labelled->getSubStmt();
      goes_on = !NeverFallsThrough(last);
    }
  }
  region.resize(length);
  return region;
}

}  // namespace

void FunctionRewriter::HookGotoLoops() {
  const Jumps jumps(body_, [this](clang::SourceLocation where) { return OffsetOf(where); });
  // The block in which the label stands directly.
  std::vector<std::pair<const CompoundStmt*, const LabelStmt*>> labels;
  ForEachStmt(body_, [&](const Stmt* stmt) {
    for (const Stmt* child : stmt->children())
      if (const auto* label = llvm::dyn_cast_or_null<LabelStmt>(child); label && jumps.ComeBackTo(label))
        labels.emplace_back(llvm::dyn_cast<CompoundStmt>(stmt), label);
    return true;
  });
  std::map<const CompoundStmt*, size_t> loops;
  for (const auto& [block, label] : labels) ++loops[block];
  for (const auto& [block, label] : labels) HookGotoLoop(jumps, block, label, loops.at(block) > kLoopsMax);
}

void FunctionRewriter::HookGotoLoop(const Jumps& jumps, const CompoundStmt* block, const LabelStmt* label,
                                    bool generated) {
  const std::vector<const Stmt*> region =
      block && !generated ? RegionOf(jumps, block, label) : std::vector<const Stmt*>();
  if (block && !generated && region.empty()) return;
  model::Site& site = AddSite(model::Kind::kDelay, label->getBeginLoc(),
                              std::string(label->getName()) + ": ... goto " + label->getName(), "");
  if (!block)
    site.excluded = "its label does not stand directly in a block";
  else if (generated)
    site.excluded = "one of more than " + std::to_string(kLoopsMax) +
                    " loops by goto in its block: a state machine that a program wrote";
  else if (HasOuterCase(block))
    site.excluded = "its block belongs to a switch";
  else if (HasComputedJump(block))
    site.excluded = "a computed jump in its block may leave it";
  else if (jumps.Enter(block))
    site.excluded = "a label in its block is jumped to from outside";
  if (!site.excluded.empty()) return;

  if (std::ranges::none_of(region, [&](const Stmt* stmt) { return DoesWork(unit_.scope, stmt); })) {
    site.excluded = kIdle;
    return;
  }
  other_loops_.push_back(OffsetOf(label->getBeginLoc()));
  for (const Stmt* stmt : region) site.pause = std::max(site.pause, std::min(PauseOf(stmt), model::Pause::kSomewhere));
  const std::string loop = "csnake_l" + std::to_string(++unit_.names_used);
  const std::string leave = "csnake_goto_leave(&" + loop + ");";
  unit_.edits.Wrap(InsideOf(block), OffsetOf(block->getRBracLoc()),
                   " csnake_loop " + loop + " __attribute__((cleanup(csnake_goto_leave))) = {0, 0, 0, {0, 0}};");
  const size_t begin = OffsetOf(label->getBeginLoc());
  const size_t end = StatementEnd(region.back());
  uint64_t inside = 0;
  for (const Stmt* owner : branch_order_) {
    const size_t at = OffsetOf(owner->getBeginLoc());
    if (const int number = branches_.at(owner).number; number >= 0 && at >= begin && at < end)
      inside |= uint64_t{1} << number;
  }
  unit_.edits.Wrap(
      begin, Buffer().find(':', EndOf(label->getIdentLoc())) + 1, leave + " ",
      " csnake_goto_iterate(" + Frame() + ", &" + SiteName(site.id) + ", &" + loop + ", " + Hex(~inside) + ");");
  if (end != std::string::npos) unit_.edits.Wrap(end, end, " " + leave);
  for (const Stmt* stmt : region)
    for (const Jump& jump : jumps.In(stmt))
      if (!jumps.IsWithin(jump.to, region.front(), region.back()) && StatementEnd(jump.stmt) != std::string::npos)
        unit_.edits.Wrap(jump.from, StatementEnd(jump.stmt), "{ " + leave + " ", " }");
}

}  // namespace csnake::instrument
