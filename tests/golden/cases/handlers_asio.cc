// flags -std=c++20 -Wno-deprecated-declarations -DBOOST_ASIO_DISABLE_BOOST_COROUTINE -include utility
#include <boost/asio.hpp>
#include <cstdio>
#include <functional>
#include <map>
#include <streambuf>
#include <string>
#include <vector>

// Handlers of an event loop, of a dispatcher of the target's own, and one that a library calls because it overrides its function.
using Error = boost::system::error_code;

class Server {
 public:
  explicit Server(boost::asio::io_context& context) : timer_(context), once_(context) {}
  void Start() {
    timer_.expires_after(std::chrono::milliseconds(1));
    timer_.async_wait([](const Error& error) { std::printf("woken %d\n", error.value()); });  // [delay] // iterations 1 // [detector=1]
    once_.expires_after(std::chrono::milliseconds(5));
    once_.async_wait(std::bind(&Server::OnEnd, this, std::placeholders::_1));
  }
  void On(const std::string& name, std::function<void(int)> handler) { handlers_[name] = std::move(handler); }
  void Call(const std::string& name, int n) { handlers_.at(name)(n); }

 private:
  void OnEnd(const Error&) { std::printf("end\n"); }  // [delay] // iterations 1 // [detector=1]
  boost::asio::steady_timer timer_, once_;
  std::map<std::string, std::function<void(int)>> handlers_;
};

class Log : public std::streambuf {
  int overflow(int c) override {  // [delay] // iterations 2
    std::printf("<%c>", c);
    return c;
  }
};

template <typename F>
static void Twice(F&& work) { work(1), work(2); }

int main() {
  boost::asio::io_context context;
  Server server(context);
  server.On("put", [](int n) { std::printf("put %d\n", n); });  // [delay] // iterations 2
  for (int n = 0; n < 2; ++n) server.Call("put", n);  // [!delay] constant bounds
  Twice([](int n) { std::printf("at once %d\n", n); });
  const auto named = [](int n) { std::printf("named %d\n", n); };
  named(3);
  Log log;
  log.sputc('a'), log.sputc('b');
  server.Start();
  context.run();
}
