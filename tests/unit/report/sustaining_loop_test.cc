// The loop of an outage has only measured steps, and only an experiment proves an arrow.
#include "report/text/sustaining_loop.h"

#include <gtest/gtest.h>

#include <string>

#include "model/runs/activity.h"
#include "report/formats/drawing.h"
#include "report/formats/graph.h"
#include "tests/reports/samples.h"

namespace csnake::report {
namespace {

model::Confirmation& OutageIn(Sample& sample) { return sample.findings.confirmations.back(); }

// "=>" is a proved arrow, and "->" an observed arrow.
std::string Shape(const Sample& sample) {
  const SustainingLoop loop = SustainingLoopOf(sample.catalogue, sample.findings.confirmations.back());
  std::string text = loop.nodes.front().label;
  for (const SustainingLoop::Arrow& arrow : loop.arrows)
    text += (arrow.is_proved ? " => " : " -> ") + (arrow.to > arrow.from ? loop.nodes.at(arrow.to).label : "back");
  return text;
}

TEST(SustainingLoop, ControlsAndAnAblationProveTheirArrows) {
  Sample sample = Cascade(false);
  EXPECT_EQ(Shape(sample), "trigger => timeout => repeated work -> back");
  OutageIn(sample).without_of = 0;
  EXPECT_EQ(Shape(sample), "trigger -> timeout => repeated work -> back");
  EXPECT_EQ(Shape(WithoutCause(model::Explanation::kOpen)), "trigger => timeout -> repeated work -> back");
}

TEST(SustainingLoop, StalledWorkThatStaysBusierIsTheSlowWorkOfARetryLoop) {
  Sample sample = Cascade(false);
  model::Confirmation& outage = OutageIn(sample);
  EXPECT_EQ(Shape(sample), "trigger => timeout => repeated work -> back");
  outage.work.push_back({.fault = *outage.trigger.fault, .per_second = 900, .usual = 250});
  EXPECT_EQ(Shape(sample), "trigger => slow work => timeout => repeated work -> back");
}

TEST(SustainingLoop, ALineThatOnlyStartsTheOutageIsLeftOut) {
  Sample sample = Cascade(false);
  OutageIn(sample).prevented_by.front().keeps_firing = false;
  EXPECT_EQ(Shape(sample), "trigger => limit -> repeated work -> back");
}

TEST(SustainingLoop, OnlyARecoveryAtALowerCostProvesTheSlowWork) {
  Sample sample = UnderCost();
  EXPECT_EQ(Shape(sample), "trigger => slow work, under stress => timeout => back");
  OutageIn(sample).vulnerability = model::Vulnerability{.knob = model::Vulnerability::Knob::kCost, .stays_from = 1e6};
  EXPECT_EQ(Shape(sample), "trigger => slow work, under stress -> timeout => back");
}

TEST(SustainingLoop, WithoutExtraWorkNoArrowLeadsBack) {
  Sample sample = WithoutCause(model::Explanation::kUnexplained);
  OutageIn(sample).work.clear();
  EXPECT_EQ(Shape(sample), "trigger => timeout -> symptom");
  OutageIn(sample).failures.clear();
  OutageIn(sample).log.clear();
  EXPECT_EQ(Shape(sample), "trigger => symptom");
}

TEST(SustainingLoop, WithoutHooksItHasAServersActivitiesAndALogLine) {
  Sample sample = WithoutCause(model::Explanation::kUnexplained);
  model::AddServer("replica", "redis-server", sample.catalogue);
  const model::Fault reads = model::FaultOf(model::Activity::kRead, "replica");
  model::Confirmation& outage = OutageIn(sample);
  outage.trigger = {.event = "pause replica"};
  outage.setup.condition = {.slowed = reads, .cost_ns = 1'000'000};
  outage.work = {{.fault = reads, .per_second = 900}};
  outage.failures = {{.fault = model::FaultOf(model::Activity::kConnect, "replica"), .per_second = 2}};
  outage.log.push_back({.text = "sync failed", .per_second = 2});
  EXPECT_EQ(Shape(sample), "trigger => slow work, under stress -> repeated log line -> repeated work -> back");
  const SustainingLoop loop = SustainingLoopOf(sample.catalogue, outage);
  EXPECT_EQ(loop.nodes.at(1).name, "the disk reads of replica");
  EXPECT_EQ(loop.nodes.at(2).name, "sync failed");
  EXPECT_EQ(loop.nodes.at(3).name, "new connections from replica");
  outage.log = {{.text = "# client id=# name=" + std::string(100, 'x') + " is over its limit", .per_second = 2}};
  EXPECT_EQ(SustainingLoopOf(sample.catalogue, outage).nodes.at(2).name, "... client ... is over its limit");
}

TEST(SustainingLoop, TheDrawingAndDotNameAStressThatStays) {
  const Sample sample = UnderCost();
  const Subject subject = sample.subject();
  for (const std::string& text : {ToSvg(subject, FindingsOf(subject).front()), ToDot(subject, {})}) {
    EXPECT_TRUE(text.contains("This stress stays: NameNode::Replicate 1.6 ms slower")) << text;
    EXPECT_TRUE(text.contains("the system recovered at 290 µs, and stayed down at 340 µs")) << text;
    EXPECT_FALSE(text.contains("othing is injected")) << text;
  }
}

}  // namespace
}  // namespace csnake::report
