#include "damage.h"

#include <algorithm>

#include "sample_campaign.h"

namespace csnake::store {
namespace {

using Random = std::mt19937;

constexpr size_t kSector = 512;
constexpr size_t kLogBlock = 32 << 10;

// A place within one of `parts` equal parts of the bytes.
size_t Within(const std::string& bytes, size_t part, size_t parts, Random& random) {
  return (part * bytes.size() + random() % bytes.size()) / parts;
}

std::string Flipped(std::string bytes, size_t at, Random& random) {
  bytes[at] = static_cast<char>(bytes[at] ^ (1 << random() % 8));
  return bytes;
}

std::string Overwritten(std::string bytes, size_t at, const std::string& with) {
  const size_t size = std::min(with.size(), bytes.size() - at);
  return bytes.replace(at, size, with, 0, size);
}

size_t StartOf(size_t unit, const std::string& bytes, Random& random) { return random() % bytes.size() / unit * unit; }

void AddByThirds(std::vector<Damage>& all) {
  for (size_t third = 0; third < 3; ++third) {
    const std::string place = " in third " + std::to_string(third + 1);
    all.push_back({"cut" + place, [=](auto& v, auto& r) { return v.bytes.substr(0, Within(v.bytes, third, 3, r)); }});
    all.push_back(
        {"bit flipped" + place, [=](auto& v, auto& r) { return Flipped(v.bytes, Within(v.bytes, third, 3, r), r); }});
  }
}

void AddByBlocks(std::vector<Damage>& all, const std::string& name, size_t size) {
  all.push_back({"cut at a " + name, [=](auto& v, auto& r) { return v.bytes.substr(0, StartOf(size, v.bytes, r)); }});
  all.push_back({name + " zeroed", [=](auto& v, auto& r) {
                   return Overwritten(v.bytes, StartOf(size, v.bytes, r), std::string(size, '\0'));
                 }});
  all.push_back({name + " left out",
                 [=](auto& v, auto& r) { return std::string(v.bytes).erase(StartOf(size, v.bytes, r), size); }});
}

}  // namespace

std::vector<Damage> AllDamage() {
  std::vector<Damage> all = {
      {"deleted", [](auto&, auto&) { return std::nullopt; }},
      {"emptied", [](auto&, auto&) { return ""; }},
      {"older copy", [](auto& v, auto&) { return v.older; }},
      {"of another campaign", [](auto& v, auto&) { return v.foreign; }},
      {"last byte lost", [](auto& v, auto&) { return v.bytes.substr(0, v.bytes.size() - 1); }},
      {"first byte lost", [](auto& v, auto&) { return v.bytes.substr(1); }},
      {"first byte flipped", [](auto& v, auto& r) { return Flipped(v.bytes, 0, r); }},
      {"last byte flipped", [](auto& v, auto& r) { return Flipped(v.bytes, v.bytes.size() - 1, r); }},
      {"all zeroed", [](auto& v, auto&) { return std::string(v.bytes.size(), '\0'); }},
      {"second half zeroed",
       [](auto& v, auto&) { return Overwritten(v.bytes, v.bytes.size() / 2, std::string(v.bytes.size(), '\0')); }},
      {"all noise", [](auto& v, auto& r) { return Noise(r, v.bytes.size()); }},
      {"noise appended", [](auto& v, auto& r) { return v.bytes + Noise(r, 100); }},
      {"written twice", [](auto& v, auto&) { return v.bytes + v.bytes; }}};
  AddByThirds(all);
  AddByBlocks(all, "sector", kSector);
  AddByBlocks(all, "block", kLogBlock);
  return all;
}

}  // namespace csnake::store
