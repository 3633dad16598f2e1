#include "config/schema.h"

#include "config/input/read.h"

namespace csnake::config {
namespace {

void Collect(const input::Node& section, const std::string& prefix,
             std::vector<std::pair<std::string, std::string>>& meanings) {
  const input::Node properties = section["properties"];
  for (const auto& [name, property] : properties.Members()) {
    const std::string key = prefix + name.Scalar();
    if (const input::Node sentence = property["description"]) meanings.emplace_back(key, sentence.Scalar());
    Collect(property, key + ".", meanings);
  }
}

}  // namespace

std::vector<std::pair<std::string, std::string>> Meanings() {
  std::vector<std::pair<std::string, std::string>> meanings;
  Collect(input::ReadJson(Schema(), "schema.json").value(), "", meanings);
  return meanings;
}

}  // namespace csnake::config
