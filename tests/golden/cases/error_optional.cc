// An optional or owning pointer that holds an error is empty on success.
#include <cstdio>
#include <memory>
#include <optional>

struct Trouble {
  explicit Trouble(const char* why) : text(why) {}
  const char* text;
};

static std::optional<Trouble> Check(int size) {
  if (size > 9) return Trouble("it is too big");  // [error_return] too big
  return std::nullopt;  // [!error_return] success
}

static std::unique_ptr<Trouble> Send(int size) {
  if (size > 5) return std::make_unique<Trouble>("the link is down");  // [error_return] link is down
  return nullptr;  // [!error_return] success
}

static std::optional<int> Half(int size) {
  if (size % 2 != 0) return std::nullopt;  // [error_return] odd
  return size / 2;
}

int main() {
  if (auto trouble = Check(1)) return std::printf("%s\n", trouble->text), 0;
  const auto trouble = Send(1);
  if (trouble != nullptr) return std::printf("%s\n", trouble->text), 0;
  std::printf("%s\n", Half(4) ? "even" : "odd");
}
