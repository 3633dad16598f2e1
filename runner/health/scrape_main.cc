// csnake-scrape METRIC URL...: gets pages of Prometheus metrics, all at once, and prints them as scrape.h says.
//
// It is a program of its own, because it has to run in the network namespace and on the clock of the system.
#include <boost/asio/connect.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http.hpp>
#include <chrono>
#include <cstdlib>
#include <future>
#include <iostream>
#include <span>
#include <sstream>
#include <string>
#include <vector>

#include "runner/health/scrape.h"

namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using Clock = std::chrono::steady_clock;

// A silent member must not delay the values of the others, which are due every 2 s.
constexpr std::chrono::milliseconds kPatience{1500};
constexpr uint64_t kPageMax = 256 << 20;
constexpr int kRedirectsMax = 10;  // As in Prometheus.

using Answer = http::response<http::string_body>;

// Where the path, or the query, of an address begins.
size_t PathIn(const std::string& url) { return std::min(url.find_first_of("/?", url.find("//") + 2), url.size()); }

Answer Ask(const std::string& url) {
  const size_t begin = url.find("//") + 2, path = PathIn(url);
  const std::string authority = url.substr(begin, path - begin);
  const size_t colon = authority.ends_with(']') ? std::string::npos : authority.rfind(':');
  std::string host = authority.substr(0, colon);
  std::erase_if(host, [](char letter) { return letter == '[' || letter == ']'; });

  asio::io_context context;
  asio::ip::tcp::socket socket(context);
  // The default flags would refuse `localhost` in a namespace that has only the loopback interface.
  asio::connect(socket, asio::ip::tcp::resolver(context).resolve(
                            host, colon == std::string::npos ? "80" : authority.substr(colon + 1),
                            asio::ip::resolver_base::numeric_service));
  http::request<http::empty_body> request(http::verb::get, (url[path] == '/' ? "" : "/") + url.substr(path), 11);
  request.set(http::field::host, authority);
  request.set(http::field::accept, "text/plain; version=0.0.4, */*; q=0.1");
  request.keep_alive(false);
  http::write(socket, request);
  boost::beast::flat_buffer buffer;
  http::response_parser<http::string_body> answer;
  answer.body_limit(kPageMax);
  http::read(socket, buffer, answer);
  return answer.release();
}

// `location` may be relative to `url`.
std::string Resolve(const std::string& url, std::string location) {
  location = location.substr(0, location.find('#'));
  if (location.starts_with("//")) return "http:" + location;
  if (location.find(':') < location.find_first_of("/?")) return location;
  if (location.starts_with('/')) return url.substr(0, PathIn(url)) + location;
  const std::string page = url.substr(0, url.find('?'));
  if (location.starts_with('?')) return page + location;
  return page.substr(0, std::max(page.rfind('/'), PathIn(page))) + "/" + location;
}

std::string Get(const std::string& first) {
  std::string url = PathIn(first) < first.size() ? first : first + "/metrics";
  for (int redirects = 0; redirects <= kRedirectsMax; ++redirects) {
    Answer answer = Ask(url);
    if (answer.result() == http::status::ok) return std::move(answer.body());
    const std::string location(answer[http::field::location]);
    if (http::to_status_class(answer.result_int()) != http::status_class::redirection || location.empty())
      throw std::runtime_error("HTTP status " + std::to_string(answer.result_int()) +
                               (redirects > 0 ? " after a redirect to " + url : ""));
    url = Resolve(url, location);
    if (!url.starts_with("http://")) throw std::runtime_error("a redirect to " + url + ", which is not plain HTTP");
  }
  throw std::runtime_error("too many redirects, the last to " + url);
}

std::string Failure(const std::string& url, const std::string& cause) {
  return std::string(csnake::runner::kNoPageMark) + url + " " + cause + "\n";
}

// The type of `x_count` or `x_total` may be declared for `x`.
std::string Report(const std::string& metric, const std::string& url) try {
  std::istringstream page(Get(url));
  std::string report = std::string(csnake::runner::kPageMark) + url + " " +
                       std::to_string(std::chrono::nanoseconds(Clock::now().time_since_epoch()).count()) + "\n";
  const std::string type = "# TYPE " + metric.substr(0, metric.rfind('_'));
  for (std::string line; std::getline(page >> std::ws, line);)
    if (line.starts_with(type) || line.substr(0, line.find_first_of("{ \t")) == metric) report += line + "\n";
  return report;
} catch (const boost::system::system_error& error) {
  return Failure(url, error.code().message());
} catch (const std::exception& error) {
  return Failure(url, error.what());
}

}  // namespace

int main(int argc, char** argv) try {
  const std::vector<std::string> arguments(argv, std::next(argv, argc));
  if (arguments.size() < 3) throw std::invalid_argument("expected METRIC URL...");
  const auto urls = std::span(arguments).subspan(2);
  const Clock::time_point end = Clock::now() + kPatience;
  std::vector<std::future<std::string>> reports;
  for (const std::string& url : urls) reports.push_back(std::async(std::launch::async, Report, arguments[1], url));
  for (size_t i = 0; i < urls.size(); ++i)
    std::cout << (reports[i].wait_until(end) == std::future_status::ready ? reports[i].get()
                                                                          : Failure(urls[i], "no answer within 1.5 s"));
  std::cout.flush();
  std::_Exit(std::cout ? 0 : 2);  // A future's destructor would wait for the silent member.
} catch (const std::exception& error) {
  std::cerr << "csnake-scrape: " << error.what() << "\n";
  return 2;
}
