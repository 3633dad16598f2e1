// What a time-out or limit is compared with, by the text of its condition.
#include "soak/thresholds.h"

#include <gtest/gtest.h>

#include <initializer_list>
#include <string>

#include "model/code/formula.h"

namespace csnake::soak {
namespace {

model::Site Check(model::Kind kind, const std::string& text, model::Checks checks = model::Checks::kLimit) {
  model::Site site;
  site.kind = kind;
  site.text = text;
  site.role.checks = checks;
  return site;
}

void ExpectAll(Threshold threshold, std::initializer_list<const char*> conditions) {
  for (const char* text : conditions)
    EXPECT_EQ(ThresholdOf({}, Check(model::Kind::kDetector, text)), threshold) << text;
}

TEST(Thresholds, AClockOrATimedWaitIsATimeWhateverItsText) {
  EXPECT_EQ(ThresholdOf({}, Check(model::Kind::kDetector, "idle > 60", model::Checks::kTime)), Threshold::kTime);
  EXPECT_EQ(ThresholdOf({}, Check(model::Kind::kErrorReturn, "return -1", model::Checks::kWait)), Threshold::kTime);
}

TEST(Thresholds, AVariableOnBothSidesIsASetting) {
  ExpectAll(Threshold::kSetting,
            {"queue_.size() >= options_.max_queued", "c->limit > 0 && c->used > c->limit", "i<n",
             "++tries == max_tries", "used > (size_t) MaxConnections * 2", "*p == '\\n' && length > max_line",
             "static_cast<int>(size()) > config::Most()", "size(queue) > most(kind)"});
}

TEST(Thresholds, NumbersAndNamedConstantsAreConstants) {
  ExpectAll(Threshold::kConstant,
            {"bits >= 8", "num_held >= MAX_LOCKS", "kMost < pool->used", "used > limits::kMost - 1u",
             "c->used > (unsigned long) LIMIT", "used > sizeof(struct header)", "used > static_cast<size_t>(kMost)",
             "used >= std::numeric_limits<int>::max()", "kind == wanted && bits >= 8", "used > 1 << SHIFT",
             "used > 1'000'000", "(used) > 0x1f"});
}

TEST(Thresholds, CharactersAndParserTablesAreSyntax) {
  ExpectAll(Threshold::kSyntax,
            {"*cp >= 'a' && *cp <= 'z'", "p < end && *p > '\\0'", "c <= '\\''", "*p++ == '<'",
             "yytoken = YYTRANSLATE (yychar)", "yyn < 0 || YYLAST < yyn", "yy_current_state >= 295"});
}

TEST(Thresholds, APredicateOrAFlagHidesItsThreshold) {
  ExpectAll(Threshold::kUnknown, {"pool->IsFull()", "too_many", ""});
}

TEST(Thresholds, AnErrorHasTheThresholdOfItsGuard) {
  const model::Formula used = model::Term("pool->used@0", model::Sort::kInteger);
  const model::Formula most = model::Term("Options::most", model::Sort::kInteger, true);
  model::Catalogue catalogue;
  catalogue.functions[{1}].branches = {{0, 1, model::Apply(model::Op::kGreater, {used, model::Integer(8)})},
                                       {1, 2, model::Apply(model::Op::kGreater, {used, most})}};
  model::Site error = Check(model::Kind::kErrorReturn, "return a > b ? -1 : -2");
  error.function = {1};
  EXPECT_EQ(ThresholdOf(catalogue, error), Threshold::kUnknown);
  error.guard = 0;
  EXPECT_EQ(ThresholdOf(catalogue, error), Threshold::kConstant);
  error.guard = 1;
  EXPECT_EQ(ThresholdOf(catalogue, error), Threshold::kSetting);
}

}  // namespace
}  // namespace csnake::soak
