#include "report/explorer/api/request.h"

#include <arpa/inet.h>
#include <netinet/in.h>

#include <algorithm>
#include <charconv>
#include <nlohmann/json.hpp>
#include <ranges>

namespace csnake::explorer {
namespace {

constexpr size_t kTargetMax = 4096;

std::optional<std::string> Decode(std::string_view text) {
  std::string decoded;
  for (size_t i = 0; i < text.size(); ++i) {
    char c = text[i];
    if (c == '%') {
      const std::string_view digits = text.substr(i + 1, 2);
      uint8_t code = 0;
      if (std::from_chars(digits.begin(), digits.end(), code, 16).ptr - digits.begin() != 2) return std::nullopt;
      c = static_cast<char>(code);
      i += 2;
    }
    if (static_cast<unsigned char>(c) < 0x20 || c == 0x7f) return std::nullopt;
    decoded += c;
  }
  return decoded;
}

// A separator at the end begins no further part.
std::vector<std::string_view> Split(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  for (const auto part : std::views::split(text, separator)) parts.emplace_back(part);
  if (text.ends_with(separator)) parts.pop_back();
  return parts;
}

// Takes as long for a wrong beginning as for a wrong end.
bool IsToken(std::string_view given, std::string_view token) {
  if (given.size() != token.size() || token.empty()) return false;
  int difference = 0;
  for (size_t i = 0; i < token.size(); ++i) difference |= given[i] ^ token[i];
  return difference == 0;
}

bool HasCookie(std::string_view cookies, const Access& access) {
  return std::ranges::any_of(Split(cookies, ';'), [&](std::string_view cookie) {
    cookie.remove_prefix(std::min(cookie.find_first_not_of(' '), cookie.size()));
    const size_t equals = cookie.find('=');
    return equals != std::string_view::npos && cookie.substr(0, equals) == access.cookie_name &&
           IsToken(cookie.substr(equals + 1), access.token);
  });
}

enum class Address : uint8_t { kNone, kLoopback, kOther };

Address KindOfAddress(const std::string& text) {
  if (text.contains('\0')) return Address::kNone;
  if (in_addr four{}; inet_pton(AF_INET, text.c_str(), &four) == 1)
    return text.starts_with("127.") ? Address::kLoopback : Address::kOther;
  if (in6_addr six{}; inet_pton(AF_INET6, text.c_str(), &six) == 1)
    return IN6_IS_ADDR_LOOPBACK(&six) ? Address::kLoopback : Address::kOther;
  return Address::kNone;
}

// Of the header Host. DNS rebinding needs a name that a stranger's server resolves, so `localhost` is the only name
// that counts. The port protects nothing, and it is another one behind `ssh -L` or a container's mapping.
Address KindOfHost(std::string_view host) {
  if (const size_t colon = host.find_last_not_of("0123456789"); colon != std::string_view::npos && host[colon] == ':')
    host = host.substr(0, colon);
  if (host == "localhost") return Address::kLoopback;
  const bool bracketed = host.starts_with('[') && host.ends_with(']');
  if (bracketed != host.contains(':')) return Address::kNone;
  return KindOfAddress(std::string(bracketed ? host.substr(1, host.size() - 2) : host));
}

}  // namespace

Response Json(int status, std::string body) {
  return {.status = status, .body = std::make_shared<const std::string>(std::move(body))};
}

Response Problem(int status, std::string_view message) {
  const nlohmann::json json = {{"error", message}};
  return Json(status, json.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
}

std::optional<Target> ParseTarget(std::string_view target) {
  if (target.empty() || target.front() != '/' || target.size() > kTargetMax) return std::nullopt;
  target = target.substr(0, target.find('#'));
  const size_t mark = std::min(target.find('?'), target.size());
  Target parsed;
  for (const std::string_view part : Split(target.substr(1, mark - 1), '/')) {
    auto name = Decode(part);
    if (!name) return std::nullopt;
    parsed.path.push_back(*std::move(name));
  }
  for (const std::string_view part : Split(target.substr(std::min(mark + 1, target.size())), '&')) {
    const size_t equals = std::min(part.find('='), part.size());
    const auto name = Decode(part.substr(0, equals));
    auto value = Decode(part.substr(std::min(equals + 1, part.size())));
    if (!name || !value) return std::nullopt;
    parsed.query.insert_or_assign(*name, *std::move(value));
  }
  return parsed;
}

Access AccessTo(std::string_view address, uint16_t port, std::string token) {
  return {.token = std::move(token),
          .is_local = KindOfAddress(std::string(address)) == Address::kLoopback,
          .cookie_name = "csnake-" + std::to_string(port)};
}

std::expected<Target, Response> Admit(const Request& request, const Access& access) {
  const auto refuse = [](int status, const std::string& why) { return std::unexpected(Problem(status, why)); };
  if (const Address host = KindOfHost(request.host);
      host == Address::kNone || (access.is_local && host != Address::kLoopback))
    return refuse(403, "this server does not answer for `" + request.host +
                           "`: open the address that `csnake explore` printed" +
                           (access.is_local ? "" : ", with an IP address of its machine"));
  if (!request.origin.empty() && request.origin != "http://" + request.host)
    return refuse(403, "a page of another site asked; open the address that `csnake explore` printed");
  if (request.method != "GET" && request.method != "POST") return refuse(405, "only GET and POST are answered");
  auto target = ParseTarget(request.target);
  if (!target) return refuse(400, "this address makes no sense");
  // The page is the one exception, so a new route needs the token without anybody thinking of it.
  const bool is_page = request.method == "GET" && target->path.empty();
  // A token that is sent has to be right, whatever the cookie says.
  if (is_page || (request.token.empty() ? HasCookie(request.cookies, access) : IsToken(request.token, access.token)))
    return *std::move(target);
  return refuse(403,
                "the token is missing, or of an explorer that has ended: open the address that `csnake explore` "
                "printed, with its ?token=");
}

std::string CookieFor(const Target& target, const Access& access) {
  const auto given = target.query.find("token");
  if (given == target.query.end() || !IsToken(given->second, access.token)) return "";
  return access.cookie_name + "=" + access.token + "; Path=/; HttpOnly; SameSite=Strict";
}

}  // namespace csnake::explorer
