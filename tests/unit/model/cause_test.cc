// Which caller reacts to a time-out in shared transport code?
#include "model/trials/cause.h"

#include <gtest/gtest.h>

namespace csnake::model {
namespace {

constexpr FunctionId kReceive{1}, kFrame{2}, kCall{3}, kAsk{4}, kRetry{5}, kOther{6};

class SharedTimeOut : public testing::Test {
 protected:
  SharedTimeOut() {
    for (const auto& [id, file] : {std::pair(kReceive, "src/rpc.cc"),
                                   {kFrame, "src/rpc.cc"},
                                   {kCall, "include/rpc.h"},
                                   {kAsk, "src/client.cc"},
                                   {kRetry, "src/client.cc"},
                                   {kOther, "src/peer.cc"}})
      catalogue_.functions[id].file = file;
    Fails(kReceive, {kFrame, kCall});
    outage_.prevented_by.push_back({.fault = outage_.failures.front().fault});
  }

  void Fails(FunctionId function, std::vector<FunctionId> callers) {
    outage_.failures.push_back({.fault = {SiteIn(function), Kind::kErrorReturn}, .callers = std::move(callers)});
  }
  std::optional<FunctionId> Caller() const { return ReactingCaller(catalogue_, outage_); }

 private:
  SiteId SiteIn(FunctionId function) {
    const SiteId site{catalogue_.sites.size() + 1};
    catalogue_.sites[site].function = function;
    return site;
  }

  Catalogue catalogue_;
  Confirmation outage_;
};

TEST_F(SharedTimeOut, TheErrorThatPassesItOnLeadsOutOfTheTransport) {
  EXPECT_EQ(Caller(), kFrame);
  Fails(kCall, {kAsk, kRetry});
  EXPECT_EQ(Caller(), kAsk);
}

TEST_F(SharedTimeOut, AnErrorOnAnotherPathAddsNoCaller) {
  Fails(kFrame, {kOther, kRetry});
  EXPECT_EQ(Caller(), kFrame);
}

TEST_F(SharedTimeOut, ARecursionEnds) {
  Fails(kCall, {kAsk, kCall});
  Fails(kAsk, {kCall, kAsk});
  EXPECT_EQ(Caller(), kAsk);
}

TEST(ReactingCaller, AnOutageWithoutACauseHasNone) { EXPECT_EQ(ReactingCaller({}, {}), std::nullopt); }

}  // namespace
}  // namespace csnake::model
