// flags -std=c++20 -Wno-deprecated-declarations -DBOOST_ASIO_DISABLE_BOOST_COROUTINE -include utility
#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <cstdio>
#include <functional>
#include <memory>

using Error = boost::system::error_code;

static int late, ticks;

static void OnLate(const Error& error) {  // [detector=1] late 1 // occurs 0 // role time gives_up handler // [delay]
  if (!error) ++late;
}

int main() {
  boost::asio::io_context context;
  const auto deadline = std::make_unique<boost::asio::steady_timer>(context, std::chrono::hours(1));
  deadline->async_wait(std::bind(&OnLate, std::placeholders::_1));
  boost::asio::steady_timer tick(context, std::chrono::milliseconds(1));
  tick.async_wait([](auto ec) { ticks += !ec; });  // [detector=1] // [held detector=1] ticks 0
  context.run_one();
  deadline->cancel();
  context.run();
  std::printf("late %d, ticks %d\n", late, ticks);
}
