#include "targets.h"

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <string>

#include "config/config.h"
#include "config/processors.h"
#include "instrument/hooks/spool.h"
#include "model/code/formula.h"
#include "model/code/site.h"
#include "model/image.h"
#include "report/explorer/api/request.h"
#include "report/explorer/api/triage.h"
#include "report/explorer/server/server.h"
#include "require.h"
#include "runner/tests/adapters/listings.h"
#include "store/campaign/convert.h"
#include "store/campaign/internal/checksum.h"
#include "store/campaign/internal/seal.h"
#include "store/programs/binary_catalogue.h"
#include "store/spool/live_counts.h"
#include "store/spool/spool_reader.h"
#include "tests/support/scratch.h"

namespace csnake::fuzz {
namespace {

const support::Scratch& Folder() {
  static const support::Scratch kFolder("fuzz");
  return kFolder;
}

std::string Write(const char* name, std::string_view bytes) {
  const std::string path = Folder().Path(name);
  std::ofstream(path, std::ios::binary).write(bytes.data(), static_cast<std::streamsize>(bytes.size()));
  return path;
}

template <typename T>
void Put(std::string& file, size_t at, const T& value) {
  std::memcpy(file.data() + at, &value, sizeof value);
}

// A header, and one chunk with two slots and a state.
std::string SoundSpool() {
  std::string file(2 * size_t{CSNAKE_SPOOL_HEADER_BYTES}, '\0');
  csnake_spool_header header{};
  header.magic = CSNAKE_SPOOL_MAGIC;
  header.version = CSNAKE_SPOOL_VERSION;
  header.header_bytes = CSNAKE_SPOOL_HEADER_BYTES;
  header.start_ns = 1'000;
  header.used_bytes = file.size();
  Put(file, 0, header);
  csnake_spool_chunk chunk{};
  chunk.magic = CSNAKE_CHUNK_MAGIC;
  chunk.slots = 2;
  chunk.states = 1;
  chunk.states_used = 1;
  chunk.slots_used = 2;
  chunk.bytes = CSNAKE_SPOOL_HEADER_BYTES;
  size_t at = CSNAKE_SPOOL_HEADER_BYTES;
  Put(file, at, chunk);
  for (const uint64_t site : {7U, 8U}) {
    csnake_spool_slot slot{};
    slot.site = site;
    slot.count = slot.checked = 3;
    slot.entries = 1;
    slot.window_ms = 1;
    slot.state = site == 7 ? 1 : 0;
    slot.ready = 1;
    Put(file, at + sizeof chunk + (site - 7) * sizeof slot, slot);
  }
  return file;
}

// A server that tells a secret to whoever has the token.
explorer::Server& SecretServer() {
  static const std::unique_ptr<explorer::Server> kServer = [] {
    auto server = explorer::Server::Listen("127.0.0.1", 0);
    Require(server.has_value(), "no port is free");
    const explorer::Access access = explorer::AccessTo("127.0.0.1", (*server)->port(), "7f3a90c1");
    (*server)->Start([access](const explorer::Request& request) {
      const auto target = explorer::Admit(request, access);
      return target ? explorer::Json(200, target->path.empty() ? "page" : "secret") : target.error();
    });
    return *std::move(server);
  }();
  return *kServer;
}

// All that comes back until the server closes the connection.
std::string Exchange(uint16_t port, std::string_view bytes) {
  const int client = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const linger at_once{.l_onoff = 1, .l_linger = 0};  // Thousands of closed connections would use up the ports.
  setsockopt(client, SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once);
  sockaddr_in address{};
  address.sin_family = AF_INET, address.sin_port = htons(port), address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  Require(connect(client, reinterpret_cast<sockaddr*>(&address), sizeof address) == 0,
          "the server does not listen any more");
  (void)send(client, bytes.data(), bytes.size(), MSG_NOSIGNAL);
  shutdown(client, SHUT_WR);
  std::string answer;
  char part[4096];
  for (ssize_t size; (size = recv(client, part, sizeof part, 0)) > 0;) answer.append(part, static_cast<size_t>(size));
  close(client);
  return answer;
}

}  // namespace

void Spool(std::string_view bytes) {
  std::string file = SoundSpool();
  // Two bytes of place, one of length, then what stands there; the last piece replaces the end of the file.
  while (bytes.size() > 3) {
    const size_t at =
        (static_cast<size_t>(static_cast<unsigned char>(bytes[0])) << 8 | static_cast<unsigned char>(bytes[1])) %
        file.size();
    const size_t length =
        std::min({static_cast<size_t>(static_cast<unsigned char>(bytes[2])), bytes.size() - 3, file.size() - at});
    std::memcpy(file.data() + at, bytes.data() + 3, length);
    bytes.remove_prefix(3 + length);
  }
  if (bytes.size() == 2) file.resize(file.size() * static_cast<unsigned char>(bytes[0]) / 256);
  Write("1-0.spool", file);
  model::Run run;
  (void)store::ReadSpools(Folder().Path(""), run);
  (void)store::LiveCounts(Folder().Path("")).Read();
}

void Program(std::string_view bytes) {
  const std::string path = Write("program", bytes);
  (void)store::ReadBinaryCatalogue(path);
}

void Catalogue(std::string_view bytes) {
  const auto catalogue = model::DecodeCatalogue(bytes);
  if (!catalogue) return;
  const std::string text = model::Encode(*catalogue);
  const auto again = model::DecodeCatalogue(text);
  Require(again && model::Encode(*again) == text, "a catalogue is not decoded as it was encoded");
}

void Formula(std::string_view bytes) {
  const auto formula = model::ParseFormula(bytes);
  if (!formula) return;
  const auto again = model::ParseFormula(model::ToText(*formula));
  Require(again && *again == *formula, "a formula is not parsed as it was written");
}

void Run(std::string_view bytes) {
  static store::RunDecoder decoder;  // With what the last input left in it.
  const auto run = store::DecodeRun(bytes, "fuzz");
  const model::Run* again = decoder.Decode(bytes);
  Require(run ? again != nullptr && *again == *run : again == nullptr, "a run depends on the one before");
  Require(!run || store::DecodeHead(bytes).has_value(), "a run has no head");
  std::map<std::string, store::RunHead> heads;
  (void)model::FromImage(bytes, heads);
}

void Seal(std::string_view bytes) {
  (void)store::DecodeSeal(bytes);
  (void)store::DecodeSeal(store::WithChecksum("csnake seal 1\n", bytes));
  const std::string stored = store::WithChecksum("csnake tally 1\n", bytes);
  if (const auto tally = store::DecodeTally(stored))
    Require(store::Encode(*tally) == stored, "a tally is not encoded as it was stored");
}

void Config(std::string_view bytes) {
  (void)config::Load(
      {.directory = Folder().Path(""), .file = Write("csnake.yml", bytes), .flags = {}, .environment = {}});
}

void Listing(std::string_view bytes) {
  const std::vector<std::string> tests = runner::ParseGtestList(bytes);
  for (const std::string& name : tests) (void)runner::GtestFilter(name, tests);
  (void)runner::ParseGtestJson(bytes);
  (void)runner::WithoutCatch2Noise(runner::ParseCatch2List(bytes), bytes);
  constexpr size_t kExpressionMax = 64;
  (void)runner::CtestFinds(bytes.substr(0, std::min(bytes.find('\n'), kExpressionMax)), std::string(bytes));
  (void)runner::ParseCatch2Version(bytes);
  for (const std::string& name : runner::ParseCatch2List(bytes)) (void)runner::Catch2Filter(name);
}

void Cgroups(std::string_view bytes) {
  for (const std::string_view fuzzed : {"/proc/self/mountinfo", "/proc/self/cgroup", "/cg/cpu.max"}) {
    const config::Processors processors = config::ProcessorsOf(4, [&](const std::string& path) -> std::string {
      if (path == fuzzed) return std::string(bytes);
      if (path == "/proc/self/mountinfo") return "1 1 0:1 / /cg rw - cgroup2 none rw";
      return path == "/proc/self/cgroup" ? "0::/" : "1 2";
    });
    if (processors.Threads() < 1 || processors.Threads() > 4) std::abort();
  }
}

void Target(std::string_view bytes) {
  const explorer::Access access = explorer::AccessTo("127.0.0.1", 80, "the token");
  if (const auto target = explorer::ParseTarget(bytes)) (void)explorer::CookieFor(*target, access);
  const explorer::Request request{.target = "/api/overview", .host = "127.0.0.1:80", .cookies = std::string(bytes)};
  Require(!explorer::Admit(request, access) || bytes.find("csnake-80=the token") != std::string_view::npos,
          "nobody reads without the token");
}

void Request(std::string_view bytes) {
  explorer::Server& server = SecretServer();
  const std::string host = "127.0.0.1:" + std::to_string(server.port());
  // As it is, and behind a beginning that a browser would send: so the search gets past the first line.
  for (const std::string& before : {std::string(), "GET /api/overview HTTP/1.1\r\nHost: " + host + "\r\n"}) {
    const std::string answer = Exchange(server.port(), before + std::string(bytes));
    Require(answer.empty() || answer.starts_with("HTTP/1.1 "), "the server answers in HTTP");
    Require(answer.find("\r\n\r\nsecret") == std::string::npos || bytes.find("7f3a90c1") != std::string_view::npos,
            "nobody reads without the token");
  }
}

void Triage(std::string_view bytes) {
  constexpr const char* kId = "c-0123456789ab";
  std::string file;
  explorer::TriageFile triage({.path = "triage.yml",
                               .name = "triage.yml",
                               .folder = Folder().Path(""),
                               .read = [&](const std::string&) -> model::Result<std::string> { return file; },
                               .write = [&](std::span<const store::Change> changes) -> model::Result<void> {
                                 const auto text = store::ChangeDecisions(file, changes, "triage.yml");
                                 if (!text) return std::unexpected(text.error());
                                 file = *text;
                                 return {};
                               },
                               .today = [] { return std::string("2027-01-31"); }});
  (void)triage.Change(std::string(bytes));
  file.clear();
  const explorer::Value change = {{"id", kId},
                                  {"revision", ""},
                                  {"state", "accepted"},
                                  {"reason", std::string(bytes)},
                                  {"owner", std::string(bytes.substr(0, 100))}};
  const std::string body = explorer::ToText({{"changes", {change}}});
  if (triage.Change(body).status != 200)
    return Require(file.empty(), "a change that is refused leaves the file as it is");
  const auto read = store::DecisionsFromText(file, "triage.yml");
  std::string reason = explorer::Value::parse(body)["changes"][0]["reason"];
  std::ranges::replace_if(reason, [](unsigned char c) { return c < ' '; }, ' ');  // A decision stands on one line.
  Require(read && read->size() == 1 && read->front().reason == reason, "a reason is not read as it was written");
}

}  // namespace csnake::fuzz
