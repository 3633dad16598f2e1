// The small campaign of world.h behind the real server, for the page's own tests: `explorer_world PAGE.html` prints its
// address, and ends when its input does.
#include <cstdio>
#include <fstream>
#include <sstream>

#include "report/explorer/api/api.h"
#include "report/explorer/api/triage.h"
#include "report/explorer/api/watch.h"
#include "report/explorer/server/server.h"
#include "tests/unit/explorer/world.h"

namespace {

using namespace csnake;

std::string ReadFile(const std::string& path) {
  std::ostringstream text;
  text << std::ifstream(path).rdbuf();
  return text.str();
}

std::shared_ptr<explorer::TriageFile> TriageIn(const std::string& path, const std::string& folder) {
  return std::make_shared<explorer::TriageFile>(explorer::TriageOptions{
      .path = path,
      .name = "triage.yml",
      .folder = folder,
      .read = [](const std::string& file) -> model::Result<std::string> { return ReadFile(file); },
      .write = [path](std::span<const store::Change> changes) -> model::Result<void> {
        const auto text = store::ChangeDecisions(ReadFile(path), changes, "triage.yml");
        if (!text) return std::unexpected(text.error());
        std::ofstream(path) << *text;
        return {};
      },
      .today = [] { return std::string("2027-01-31"); }});
}

}  // namespace

int main(int argc, char** argv) {
  if (argc != 2) return 2;
  const explorer::World world;
  const std::string triage = world.root() + "/triage.yml";
  const auto server = explorer::Server::Listen("127.0.0.1", 0).value();
  const auto snapshot = world.Read();
  explorer::Api api({.page = ReadFile(argv[1]),
                     .access = explorer::AccessTo("127.0.0.1", server->port(), "t"),
                     .conclusions = world.conclusions(),
                     .triage = TriageIn(triage, world.root())},
                    snapshot);
  const explorer::Watch watch({.root = world.root(),
                               .conclusions = world.conclusions(),
                               .triage = triage,
                               .api = api,
                               .publish = [&](std::string live) { server->Publish(std::move(live)); }},
                              snapshot);
  server->Start([&](const explorer::Request& request) { return api.Answer(request); });
  std::printf("http://127.0.0.1:%d/?token=t %s\n", server->port(), triage.c_str());
  std::fflush(stdout);
  while (std::getchar() != EOF) {
  }
  return 0;
}
