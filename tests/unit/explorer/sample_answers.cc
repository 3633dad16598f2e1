// Prints the answer to every kind of address, one JSON object a line: contract.py holds them to openapi.yaml.
#include <cstdio>
#include <nlohmann/json.hpp>

#include "report/explorer/api/api.h"
#include "tests/unit/explorer/world.h"

int main() {
  using namespace csnake;
  using nlohmann::json;
  const explorer::World world;
  explorer::Api api(
      {.page = "page", .access = explorer::AccessTo("127.0.0.1", 80, "t"), .conclusions = world.conclusions()},
      world.Read());
  const auto ask = [&](const std::string& address) {
    const explorer::Response response = api.Answer({.target = address, .host = "127.0.0.1:80", .token = "t"});
    const json body = json::parse(*response.body);
    std::printf("%s\n", json{{"address", address}, {"status", response.status}, {"body", body}}.dump().c_str());
    return body;
  };
  const std::string site = "/api/sites/" + model::ToHex(explorer::kThrow.value);
  for (const char* all : {"overview", "findings", "map", "runs", "trials", "health"}) ask("/api/" + std::string(all));
  for (const json& run : ask("/api/runs")["runs"]) ask("/api/runs/" + run["id"].get<std::string>());
  const json trials = ask("/api/trials")["trials"];
  for (const json& trial : trials) ask("/api/trials/" + trial["id"].get<std::string>());
  for (const std::string& one : {"/api/findings/" + std::string(explorer::kFinding),
                                 std::string("/api/findings/c-000000000000"), site, site + "/source?lines=3"})
    ask(one);
  return 0;
}
