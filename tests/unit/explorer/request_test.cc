// Who may ask, and what an address means.
#include "report/explorer/api/request.h"

#include <gtest/gtest.h>

namespace csnake::explorer {
namespace {

const Access kAccess = AccessTo("127.0.0.1", 8080, "secret");

Request Asking(const std::string& target) { return {.target = target, .host = "127.0.0.1:8080", .token = "secret"}; }

int StatusOf(const Request& request, const Access& access = kAccess) {
  const auto target = Admit(request, access);
  return target ? 200 : target.error().status;
}

TEST(Target, IsTakenApart) {
  const auto target = ParseTarget("/api/findings/c%2D1?lines=20&x");
  ASSERT_TRUE(target);
  EXPECT_EQ(target->path, (std::vector<std::string>{"api", "findings", "c-1"}));
  EXPECT_EQ(target->query, (std::map<std::string, std::string>{{"lines", "20"}, {"x", ""}}));
  EXPECT_TRUE(ParseTarget("/")->path.empty());
  EXPECT_EQ(ParseTarget("/a%2f..%2fb")->path, (std::vector<std::string>{"a/../b"})) << "a name, never a path";
}

TEST(Target, ThatMakesNoSenseIsRefused) {
  for (const char* target : {"", "api", "http://other/", "*", "/%", "/%4", "/%zz", "/%00", "/a\nb", "/?x=%0d"})
    EXPECT_FALSE(ParseTarget(target)) << target;
  EXPECT_FALSE(ParseTarget("/" + std::string(100'000, 'a')));
}

TEST(Access, NeedsTheTokenForAnswersAndNotForThePage) {
  EXPECT_EQ(StatusOf(Asking("/api/overview")), 200);
  Request request = Asking("/api/overview");
  request.token = "";
  EXPECT_EQ(StatusOf(request), 403);
  request.cookies = "other=1; csnake-8080=secret";
  EXPECT_EQ(StatusOf(request), 200);
  request.token = "wrong!";
  EXPECT_EQ(StatusOf(request), 403) << "whatever the cookie says";
  EXPECT_EQ(StatusOf({.target = "/", .host = "localhost:8080"}), 200);
}

TEST(Access, IsNotForOtherSites) {
  Request request = Asking("/api/triage");
  request.method = "POST";
  request.origin = "http://127.0.0.1:8080";
  EXPECT_EQ(StatusOf(request), 200);
  for (const char* origin : {"http://evil.example", "null", "http://127.0.0.1:8081", "https://127.0.0.1:8080"}) {
    request.origin = origin;
    EXPECT_EQ(StatusOf(request), 403) << origin;
  }
  request.origin = "";
  for (const char* host : {"", "evil.example", "evil.example:8080", "127.0.0.1.evil.example:8080",
                           "localhost.evil.example", "[localhost]:8080", "192.0.2.7:8080"}) {
    request.host = host;
    EXPECT_EQ(StatusOf(request), 403) << host;
  }
}

TEST(Access, NeedsTheTokenHoweverTheAddressIsSpelled) {
  for (const char* method : {"GET", "POST"})
    for (const char* target :
         {"/%61pi/trials", "/a%70%69/triage", "/api", "//api/map", "/API/map", "/x/../api/map", "/new"})
      EXPECT_EQ(StatusOf({.method = method, .target = target, .host = "127.0.0.1:8080"}), 403) << method << target;
  EXPECT_EQ(StatusOf({.method = "POST", .target = "/", .host = "127.0.0.1:8080"}), 403);
  EXPECT_EQ(Admit(Asking("/%61pi/map"), kAccess)->path, (std::vector<std::string>{"api", "map"}));
}

TEST(Access, HoldsBehindAForwardedPort) {
  Request request = Asking("/api/map");
  for (const char* host : {"localhost:9000", "127.0.0.1:9000", "[::1]:9000", "[::1]", "localhost"}) {
    request.host = host;
    request.origin = "http://" + request.host;
    EXPECT_EQ(StatusOf(request), 200) << host;
  }
}

TEST(Access, OfAnOpenAddressTakesIpAddressesAndNoNames) {
  for (const char* address : {"0.0.0.0", "::", "192.0.2.7"}) {
    const Access open = AccessTo(address, 8080, "secret");
    for (const char* host : {"192.0.2.7:8080", "[2001:db8::7]:8080", "localhost:8080"}) {
      EXPECT_EQ(StatusOf({.target = "/api/map", .host = host, .token = "secret"}, open), 200) << host;
      EXPECT_EQ(StatusOf({.target = "/api/map", .host = host}, open), 403) << host;
    }
    for (const char* host : {"evil.example:8080", "192.0.2.7.evil.example:8080", ""})
      EXPECT_EQ(StatusOf({.target = "/api/map", .host = host, .token = "secret"}, open), 403) << host;
  }
}

TEST(Access, GivesItsCookieForTheToken) {
  EXPECT_EQ(CookieFor(*ParseTarget("/?token=secret"), kAccess),
            "csnake-8080=secret; Path=/; HttpOnly; SameSite=Strict");
  EXPECT_EQ(CookieFor(*ParseTarget("/?token=secreT"), kAccess), "");
  EXPECT_EQ(CookieFor(*ParseTarget("/"), kAccess), "");
  EXPECT_EQ(CookieFor(*ParseTarget("/?token="), AccessTo("127.0.0.1", 1, "")), "") << "no token is no permission";
}

}  // namespace
}  // namespace csnake::explorer
