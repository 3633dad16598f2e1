// Of FunctionRewriter: what an event loop tells a handler, which is that its timer has expired or that its operation has
// failed. Both are detectors at the handler's entry (instrument/hooks/timer_hooks.h), and an ablation returns there.
//
//   void OnLate(uv_timer_t*) { if (!csnake_expires(F, S, 0)) return; ...
//   void OnRead(uv_stream_t*, ssize_t n) { const int g = csnake_given(F, S, n < 0); if (g < 0) return; if (g) n = -104; ...
#include <cerrno>

#include "instrument/rewrite/function_rewriter.h"
#include "instrument/sites/given_errors.h"
#include "model/code/asynchronous.h"

namespace csnake::instrument {
namespace {

using Form = TimerSetting::Form;

bool ReturnsValue(const clang::FunctionDecl* function) {
  if (function->getReturnType()->isVoidType()) return false;
  return !function->getReturnType()->getContainedAutoType() ||
         !ForEachStmt(function->getBody(), [](const clang::Stmt* stmt) {
           const auto* returned = llvm::dyn_cast<clang::ReturnStmt>(stmt);
           return !returned || !returned->getRetValue();
         });
}

// Why its entry can have no hook that returns; empty when it can.
std::string ObstacleIn(const clang::FunctionDecl* function) {
  const clang::LangOptions& language = function->getASTContext().getLangOpts();
  if (language.CPlusPlus && !language.CPlusPlus11) return "its hook needs C++11";
  if (!llvm::isa<clang::CompoundStmt>(function->getBody())) return "its function is a coroutine or a try block";
  if (llvm::isa<clang::CXXConstructorDecl>(function) || ReturnsValue(function) || function->isNoReturn())
    return "its function has to deliver a value";
  if (clang::isComputedNoexcept(function->getExceptionSpecType())) return "its function's noexcept has a condition";
  return "";
}

}  // namespace

void FunctionRewriter::HookAsynchronous() {
  if (BlockOf(function_->getBody()) != body_) return;
  const auto timer = unit_.timers.by_handler.find(function_->getCanonicalDecl());
  if (timer != unit_.timers.by_handler.end())
    HookTimer(timer->second);  // Its error only says that the timer was cancelled.
  else
    HookGivenError();
}

void FunctionRewriter::VisitTimerCall(const clang::CallExpr* call) {
  if (!unit_.timers.without_handler.contains(call)) return;
  AddSite(model::Kind::kDetector, call->getExprLoc(), TextOf(unit_.context, call->getSourceRange()),
          "sets a timer, but names no time or no handler that this unit defines", true)
      .role = model::kTimerRole;
}

void FunctionRewriter::HookTimer(const std::vector<TimerSetting>& settings) {
  model::Site& site = AddSite(model::Kind::kDetector, body_->getLBracLoc(), "", ObstacleIn(function_));
  site.text = "its timer expires";
  site.role = model::kTimerRole;
  if (!site.excluded.empty()) return;
  site.basis = "runs when a timer expires";
  const std::string name = "&" + SiteName(site.id);
  for (const TimerSetting& setting : settings) HookSetting(setting, name);
  const clang::ParmVarDecl* code = ErrorCodeOf(function_);
  if (!code && settings.front().form == Form::kAsio && function_->isTemplated() && function_->getNumParams() == 1)
    code = function_->getParamDecl(0);
  const std::string not_cancelled = code && !code->getName().empty() ? "!" + code->getNameAsString() + " && " : "";
  const char* owner = settings.front().form == Form::kRestart ? "this" : "0";
  unit_.edits.Before(body_wrap_) +=
      "if (" + not_cancelled + "!csnake_expires(" + Frame() + ", " + name + ", " + owner + ")) { return; } ";
}

void FunctionRewriter::HookSetting(const TimerSetting& setting, const std::string& site) {
  const auto wrap = [this](const clang::Stmt* stmt, const std::string& before, const std::string& after) {
    unit_.edits.Wrap(OffsetOf(stmt->getBeginLoc()), EndOf(stmt->getEndLoc()), before, after);
  };
  switch (setting.form) {
    case Form::kNumber:
      return wrap(setting.at, "(", ") * !csnake_timer_set(" + site + ")");
    case Form::kChrono:
      return wrap(setting.at, "::csnake_timer_time(" + site + ", ", ")");
    case Form::kRestart:
      return wrap(setting.at, "{ if (!csnake_timer_restart(" + site + ", this)) ", " }");
    case Form::kAsio:
      break;
  }
  const auto* wait = llvm::cast<clang::MemberExpr>(setting.at);
  const auto* type = llvm::cast<clang::NamedDecl>(wait->getMemberDecl()->getDeclContext());
  const std::string hook =
      (IsNamed(type, {"basic_waitable_timer"}) ? "::csnake_waitable_timer(" : "::csnake_timer(") + site;
  unit_.edits.Wrap(OffsetOf(wait->getBeginLoc()), OffsetOf(wait->getOperatorLoc()),
                   wait->isArrow() ? "(&" + hook + ", *(" : "(" + hook + ", (", ")))");
}

void FunctionRewriter::HookGivenError() {
  const auto given = GivenErrorOf(function_, IsHandler() || unit_.handlers.MayBeKeptElsewhere(function_));
  if (!given || (ReturnsValue(function_) && !IsHandler())) return;
  const std::string name = given->parameter->getNameAsString();
  model::Site& site = AddSite(model::Kind::kDetector, given->parameter->getLocation(), "", ObstacleIn(function_));
  site.text = name + " is an error";
  site.role = model::kGivenErrorRole;
  if (!site.excluded.empty()) return;
  site.basis = "tells a handler that its operation has failed";
  // A const parameter gets another name, so that a variable can take its place.
  const bool is_const =
      given->parameter->getType()->isReferenceType() || given->parameter->getType().isConstQualified();
  const std::string passed = is_const ? "csnake_passed_" + name : name;
  const std::string fault = "csnake_g" + number_, error = "csnake_e" + number_, number = std::to_string(ECONNRESET);
  const std::string failed = given->form == GivenError::Form::kNegative ? passed + " < 0" : "!!" + passed;
  std::string text = "const int " + fault + " = csnake_given(" + Frame() + ", &" + SiteName(site.id) + ", " + failed +
                     "); if (" + fault + " < 0) { return; } ";
  const std::string injected = given->form == GivenError::Form::kErrorCode
                                   ? "::csnake_error_like(" + passed + ", " + number + ")"
                                   : "-" + number;
  if (is_const) {
    unit_.edits.Wrap(OffsetOf(given->parameter->getLocation()), EndOf(given->parameter->getLocation()),
                     "csnake_passed_");
    const std::string type = "decltype(" + passed + ")";
    text += "auto " + error + " = " + injected + "; " + type + " " + name + " = static_cast<" + type + "&&>(" + fault +
            " ? " + error + " : " + passed + "); ";
  } else {
    text += "if (" + fault + ") { " + name + " = " + injected + "; } ";
  }
  unit_.edits.Before(body_wrap_) += text;
}

}  // namespace csnake::instrument
