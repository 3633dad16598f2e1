// report/explorer/api/request.h — what is asked and answered, without HTTP or sockets, and who may ask.
//
//   server/ => Request => Admit() => Api::Answer() => Response => server/
//
// Pure; nothing here trusts a byte of a request.
#pragma once

#include <cstdint>
#include <expected>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace csnake::explorer {

struct Request {
  std::string method = "GET";
  std::string target = "/";  // As it came: "/api/sites/00a1/source?lines=20".
  std::string host = {};
  std::string origin = {};  // Empty: the browser sent none.
  std::string token = {};   // Of the header X-CSnake-Token.
  std::string cookies = {};
  std::string body = {};
};

struct Response {
  int status = 200;
  std::shared_ptr<const std::string> body = {};
  std::string type = "application/json";
  std::string cookie = {};  // To be set; empty: none.
  bool stream = false;      // `body` is the first event of a stream without end.
};

Response Json(int status, std::string body);
// {"error": message}: what was tried, on what, and what to do next.
Response Problem(int status, std::string_view message);

// A target taken apart, its escapes decoded. Absent when it is malformed.
struct Target {
  std::vector<std::string> path = {};  // {"api", "sites", "00a1", "source"}; of "/" empty.
  std::map<std::string, std::string> query = {};
};
std::optional<Target> ParseTarget(std::string_view target);

// Whoever reaches the port may have the page, which holds nothing. Answers need the token, from the header or the
// cookie that the printed address sets, so that neither other users of the machine nor other web sites read source code
// or write decisions.
struct Access {
  std::string token = {};
  bool is_local = true;          // It listens on a loopback address.
  std::string cookie_name = {};  // One for each port: browsers share cookies between ports.
};
Access AccessTo(std::string_view address, uint16_t port, std::string token);
// Returns the target that was checked, or the refusal. Route by this target alone: a second reading of the request
// might find another address in it.
std::expected<Target, Response> Admit(const Request& request, const Access& access);
// The cookie for who came by the printed address; empty for others.
std::string CookieFor(const Target& target, const Access& access);

}  // namespace csnake::explorer
