// Of FunctionRewriter: loops in OpenMP constructs.
//
//   #pragma omp parallel for
//   for (i = 0; i < n; ++i) { { csnake_path p = {...}; csnake_call(&p, 0, S); } ... }
//
// Several threads run them, and OpenMP prescribes their heads. So each iteration counts for itself, and its hook touches
// no variable of the function.
#include "instrument/rewrite/open_mp.h"

#include <clang/AST/StmtOpenMP.h>

#include <algorithm>
#include <string>

#include "instrument/rewrite/function_rewriter.h"
#include "instrument/sites/loop_kinds.h"

namespace csnake::instrument {
namespace {

using clang::OMPExecutableDirective;
using clang::Stmt;

const Stmt* LoopBody(const Stmt* stmt) {
  if (const auto* loop = llvm::dyn_cast<clang::ForStmt>(stmt)) return loop->getBody();
  if (const auto* loop = llvm::dyn_cast<clang::WhileStmt>(stmt)) return loop->getBody();
  if (const auto* loop = llvm::dyn_cast<clang::DoStmt>(stmt)) return loop->getBody();
  const auto* range = llvm::dyn_cast<clang::CXXForRangeStmt>(stmt);
  return range != nullptr ? range->getBody() : nullptr;
}

// A hook calls the runtime and names a global: not in vector code, not on a device, and not where a clause must name
// each variable.
bool AllowsHooks(const OMPExecutableDirective* directive) {
  const clang::OpenMPDirectiveKind kind = directive->getDirectiveKind();
  const auto* sharing = directive->getSingleClause<clang::OMPDefaultClause>();
  const bool scans = llvm::any_of(directive->getClausesOfKind<clang::OMPReductionClause>(), [](const auto* reduction) {
    return reduction->getModifier() == clang::OMPC_REDUCTION_inscan;
  });
  return !clang::isOpenMPSimdDirective(kind) && !clang::isOpenMPTargetExecutionDirective(kind) &&
         !clang::isOpenMPGenericLoopDirective(kind) && !clang::isOpenMPLoopTransformationDirective(kind) && !scans &&
         !directive->hasClausesOfKind<clang::OMPOrderClause>() &&
         (sharing == nullptr || sharing->getDefaultKind() == llvm::omp::OMP_DEFAULT_shared);
}

// The number of loops that the directive takes as one, by `collapse` or `ordered`.
unsigned NestOf(const OMPExecutableDirective* directive) {
  const auto* loops = llvm::dyn_cast<clang::OMPLoopBasedDirective>(directive);
  if (loops == nullptr) return 0;
  const auto* ordered = directive->getSingleClause<clang::OMPOrderedClause>();
  return std::max(loops->getLoopsNumber(),
                  ordered != nullptr ? static_cast<unsigned>(ordered->getLoopNumIterations().size()) : 0);
}

}  // namespace

void FunctionRewriter::VisitOpenMp(const Stmt* stmt, unsigned nest, bool allows_hooks) {
  if (stmt == nullptr || llvm::isa<clang::Expr>(stmt)) return;
  if (const auto* directive = llvm::dyn_cast<OMPExecutableDirective>(stmt)) {
    if (directive->hasAssociatedStmt())
      VisitOpenMp(directive->getRawStmt(), NestOf(directive), allows_hooks && AllowsHooks(directive));
    return;
  }
  const Stmt* body = RunsOnce(unit_.context, stmt) ? nullptr : LoopBody(stmt);
  if (body == nullptr) {
    for (const Stmt* child : stmt->children()) VisitOpenMp(child, nest, allows_hooks);
    return;
  }
  const auto* block = llvm::dyn_cast<clang::CompoundStmt>(body);
  std::string excluded = nest > 1 ? "OpenMP takes it as one with the loop inside"
                                  : ClassifyLoop(unit_.context, unit_.scope, stmt).value_or("");
  // No text fits in front of a directive, which begins its line.
  const bool has_room =
      block != nullptr || (!llvm::isa<OMPExecutableDirective>(body) && StatementEnd(body) != std::string::npos);
  if (excluded.empty() && (!allows_hooks || !has_room)) excluded = kUnderOpenMp;
  const std::string head = TextOf(unit_.context, {stmt->getBeginLoc(), body->getBeginLoc()}, 100);
  const model::SiteId site = AddSite(model::Kind::kDelay, stmt->getBeginLoc(), head, excluded, true).id;
  if (excluded.empty()) {
    hooks_initializers_ = true;  // That declares the constant with the function's id.
    other_loops_.push_back(OffsetOf(stmt->getBeginLoc()));
    const std::string hook = " { csnake_path csnake_o = {0, 0, 0}; csnake_o.function = csnake_i" + number_ +
                             "; csnake_call(&csnake_o, 0, &" + SiteName(site) + "); } ";
    if (block != nullptr)
      unit_.edits.Wrap(InsideOf(block), OffsetOf(block->getRBracLoc()), hook);
    else
      unit_.edits.Wrap(StatementBegin(body), StatementEnd(body), "{" + hook, " }");
  }
  VisitOpenMp(body, nest > 0 ? nest - 1 : 0, allows_hooks);
}

}  // namespace csnake::instrument
