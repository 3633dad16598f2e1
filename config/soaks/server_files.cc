// The key `files` of a server.
#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "config/entry.h"

namespace csnake::config {
namespace {

namespace fs = std::filesystem;

constexpr std::array<std::string_view, 1> kKeys = {"template"};
constexpr uintmax_t kTemplateMax = 1 << 20;

void ReadTemplate(const Config& config, Entry& outer, const input::Node& node, const std::string& file,
                  Server& server) {
  Entry entry(config, node, "servers: files", kKeys);
  std::string name;
  entry.Text("template", name);
  const fs::path path = fs::path(config.file).parent_path() / name;
  std::error_code error;
  std::ifstream in;
  if (fs::is_regular_file(path, error) && fs::file_size(path, error) <= kTemplateMax) in.open(path, std::ios::binary);
  std::ostringstream text;
  if (name.empty())
    entry.Complain("expected the file's text, or {template: PATH}");
  else if (!in.is_open())
    entry.Complain("template", path.string() + " is no file of at most 1 MiB that can be read");
  else
    text << in.rdbuf();
  if (in.is_open() && (fs::status(path, error).permissions() & fs::perms::owner_exec) != fs::perms::none)
    server.executable.push_back(file);
  server.files[file] = std::move(text).str();
  server.templates.push_back(name);
  outer.Take(entry);
}

}  // namespace

void ReadFiles(const Config& config, Entry& entry, Server& server) {
  for (const auto& [name, node] : entry.Members("files", "{server.conf: {template: server.conf.in}}")) {
    const fs::path path = fs::path(name).lexically_normal();
    if (path.is_absolute() || !path.has_filename() || path == "." || *path.begin() == "..")
      return entry.Complain(node,
                            "files: \"" + input::Excerpt(name) + "\" is no path of a file within the server's {dir}");
    if (!node.IsScalar() && !node.IsMap())
      return entry.Complain(node, "files: " + input::Excerpt(name) + ": expected the file's text, or {template: PATH}");
    if (node.IsMap())
      ReadTemplate(config, entry, node, path.string(), server);
    else
      server.files[path.string()] = node.Scalar();
    if (!entry.End()) return;
  }
}

}  // namespace csnake::config
