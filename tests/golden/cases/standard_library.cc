// GCC's library has builtins and types of its own. Functions that use it get their hooks all the same.
#include <atomic>
#include <chrono>
#include <cstdio>
#include <format>
#include <functional>
#include <memory>
#include <ranges>
#include <sstream>
#include <tuple>
#include <variant>

static void Say(const std::string& text) { std::puts(text.c_str()); }

int main() {
  const std::function<long(int)> milliseconds = [](int n) {
    return std::chrono::milliseconds(std::chrono::seconds(n)).count();
  };
  const auto total = std::make_unique<std::atomic<long>>(0);
  for (const int n : std::views::iota(1, 3) | std::views::transform(std::bind_front(std::plus(), 1))) {  // [delay] // iterations 2
    *total += std::apply(milliseconds, std::tuple(n));
    std::ostringstream text;
    std::visit([&](auto value) { text << value; }, std::variant<long, double>(total->load()));
    Say(std::format("{} ms", text.str()));
  }
}
