#include "report/explorer/server/server.h"

#include <array>
#include <boost/asio.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <chrono>
#include <optional>
#include <set>
#include <sstream>
#include <thread>

namespace csnake::explorer {
namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = beast::http;
using asio::ip::tcp;
using std::chrono::seconds;

constexpr size_t kConnections = 800;  // More are closed at once; most systems allow a process 1024 open files.
constexpr uint32_t kHeaderBytes = 16 << 10;
constexpr uint64_t kBodyBytes = 4 << 20;  // 1,000 decisions with long reasons.
constexpr size_t kPieceBytes = 256 << 10;
constexpr seconds kWhole{30};    // For a request to come in, and for a connection without one.
constexpr seconds kStalled{30};  // For a reader to take the next piece.
constexpr unsigned kWorkers = 4;

int StatusOf(const beast::error_code& error) {
  if (error == http::error::body_limit) return 413;
  return error == http::error::header_limit ? 431 : 400;
}

std::string HeadOf(const Response& response, bool keep) {
  http::response<http::empty_body> head{static_cast<http::status>(response.status), 11};
  head.set(http::field::content_type, response.type);
  head.set(http::field::cache_control, "no-store");
  head.set("X-Content-Type-Options", "nosniff");
  head.set("Referrer-Policy", "no-referrer");
  head.set("X-Frame-Options", "DENY");
  head.set("Cross-Origin-Resource-Policy", "same-origin");
  head.set("Cross-Origin-Opener-Policy", "same-origin");
  // The page itself says which script may run: its own, by hash.
  head.set("Content-Security-Policy",
           response.type.starts_with("text/html")
               ? "frame-ancestors 'none'; base-uri 'none'; form-action 'none'; object-src 'none'; connect-src 'self'"
               : "default-src 'none'; frame-ancestors 'none'");
  if (!response.cookie.empty()) head.set(http::field::set_cookie, response.cookie);
  if (!response.stream) head.content_length(response.body->size());
  head.keep_alive(keep);
  std::ostringstream text;
  text << head;
  return text.str();
}

std::string EventText(std::string_view data) { return "data: " + std::string(data) + "\n\n"; }  // JSON on one line.

class Connection;

// What connections share. Only the io thread touches the first and the third.
struct Hub {
  size_t connections = 0;
  asio::io_context io{1};
  std::set<std::shared_ptr<Connection>> streams;
  Server::Handler handler;
  asio::thread_pool workers{kWorkers};  // Destroyed before what its tasks hold.
};

class Connection : public std::enable_shared_from_this<Connection> {
 public:
  Connection(Hub& hub, tcp::socket socket) : hub_(hub), stream_(std::move(socket)) { ++hub_.connections; }
  ~Connection() { --hub_.connections; }
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;

  void Read() {
    parser_.emplace();
    parser_->header_limit(kHeaderBytes);
    parser_->body_limit(kBodyBytes);
    stream_.expires_after(kWhole);
    http::async_read(stream_, input_, *parser_,
                     [self = shared_from_this()](beast::error_code error, size_t) { self->OnRead(error); });
  }

  void Push(std::shared_ptr<const std::string> event) {
    next_ = std::move(event);
    if (!writing_) WriteNext();
  }

 private:
  void OnRead(beast::error_code error) {
    head_only_ = parser_->get().method() == http::verb::head;
    const bool gone = error == http::error::end_of_stream || error == http::error::partial_message;
    if (!gone && error.category() == http::make_error_code(http::error::end_of_stream).category()) {
      keep_ = false;
      return Write(Problem(StatusOf(error), "the request is malformed or too large"));
    }
    if (error) return Close();
    const auto message = parser_->release();
    const auto field = [&](auto name) { return std::string(message[name]); };
    keep_ = message.keep_alive();
    Request request{.method = std::string(message.method_string()),
                    .target = std::string(message.target()),
                    .host = field(http::field::host),
                    .origin = field(http::field::origin),
                    .token = field("X-CSnake-Token"),
                    .cookies = field(http::field::cookie),
                    .body = message.body()};
    asio::post(hub_.workers, [self = shared_from_this(), request = std::move(request)] {
      Response response = self->AnswerOrApologise(request);
      asio::post(self->hub_.io, [self, response = std::move(response)]() mutable { self->Write(std::move(response)); });
    });
  }

  Response AnswerOrApologise(const Request& request) {
    try {
      return hub_.handler(request);
    } catch (const std::exception& error) {
      return Problem(500,
                     std::string("defect: ") + error.what() + "; please report it with the address that was asked for");
    }
  }

  void Write(Response response) {
    if (response.stream) {
      keep_ = false;
      response.body = std::make_shared<const std::string>(EventText(*response.body));
    }
    head_ = HeadOf(response, keep_);
    body_ = head_only_ ? std::make_shared<const std::string>() : std::move(response.body);
    sent_ = 0;
    if (response.stream && !head_only_) Listen();
    WriteRest();
  }

  // Of a stream: notices when the browser goes.
  void Listen() {
    hub_.streams.insert(shared_from_this());
    stream_.expires_never();
    stream_.async_read_some(asio::buffer(unread_),
                            [self = shared_from_this()](beast::error_code, size_t) { self->Close(); });
  }

  void WriteRest() {
    const size_t of_head = std::min(sent_, head_.size()), of_body = sent_ - of_head;
    if (of_head == head_.size() && of_body == body_->size()) return OnWritten();
    writing_ = true;
    const std::array<asio::const_buffer, 2> rest = {
        asio::buffer(head_) + of_head,
        asio::buffer(body_->data() + of_body, std::min(body_->size() - of_body, kPieceBytes))};
    stream_.expires_after(kStalled);
    stream_.async_write_some(rest, [self = shared_from_this()](beast::error_code error, size_t size) {
      if (error) return self->Close();
      self->sent_ += size;
      self->WriteRest();
    });
  }

  void OnWritten() {
    writing_ = false;
    if (hub_.streams.contains(shared_from_this())) return WriteNext();
    if (keep_) return Read();
    Close();
  }

  void WriteNext() {
    if (!next_) return;
    head_.clear();
    body_ = std::move(next_);
    next_ = nullptr;
    sent_ = 0;
    WriteRest();
  }

  void Close() {
    hub_.streams.erase(shared_from_this());
    beast::error_code ignored;
    stream_.socket().shutdown(tcp::socket::shutdown_send, ignored);
    stream_.close();
  }

  Hub& hub_;
  beast::tcp_stream stream_;
  beast::flat_buffer input_;
  std::optional<http::request_parser<http::string_body>> parser_;
  std::array<char, 64> unread_{};
  bool keep_ = false;
  bool head_only_ = false;  // A client would take a body for the beginning of the next answer.
  bool writing_ = false;
  std::string head_;
  std::shared_ptr<const std::string> body_;
  size_t sent_ = 0;                          // Of both.
  std::shared_ptr<const std::string> next_;  // The latest event that could not be written yet.
};

}  // namespace

struct Server::Engine {
  Hub hub;
  tcp::acceptor acceptor{hub.io};
  asio::steady_timer pause{hub.io};
  std::jthread thread;

  void Accept();
};

void Server::Engine::Accept() {
  acceptor.async_accept([this](beast::error_code error, tcp::socket socket) {
    if (error == asio::error::operation_aborted) return;
    if (error) {  // No file descriptors left, most likely: some come back.
      pause.expires_after(std::chrono::milliseconds(100));
      return pause.async_wait([this](beast::error_code) { Accept(); });
    }
    beast::error_code ignored;
    socket.set_option(tcp::no_delay(true), ignored);
    if (hub.connections < kConnections) std::make_shared<Connection>(hub, std::move(socket))->Read();
    Accept();
  });
}

Server::Server(std::unique_ptr<Engine> engine) : engine_(std::move(engine)) {}

Server::~Server() {
  engine_->hub.io.stop();
  if (engine_->thread.joinable()) engine_->thread.join();
  engine_->hub.workers.stop();
  engine_->hub.workers.join();
  engine_->hub.streams.clear();
}

model::Result<std::unique_ptr<Server>> Server::Listen(const std::string& address, uint16_t port) {
  beast::error_code error;
  const auto ip = asio::ip::make_address(address, error);
  if (error)
    return model::Fail(model::Code::kInvalidArgument, "`" + address + "` is no address: write one like 127.0.0.1");
  auto engine = std::make_unique<Engine>();
  const tcp::endpoint endpoint(ip, port);
  engine->acceptor.open(endpoint.protocol(), error);
  if (!error) engine->acceptor.set_option(asio::socket_base::reuse_address(true), error);
  if (!error) engine->acceptor.bind(endpoint, error);
  if (!error) engine->acceptor.listen(asio::socket_base::max_listen_connections, error);
  if (error)
    return model::Fail(model::Code::kUnavailable, "cannot listen on " + address + " port " + std::to_string(port) +
                                                      ": " + error.message() +
                                                      "; choose another one with --port, or 0 for a free one");
  return std::unique_ptr<Server>(new Server(std::move(engine)));
}

uint16_t Server::port() const { return engine_->acceptor.local_endpoint().port(); }

void Server::Start(Handler handler) {
  engine_->hub.handler = std::move(handler);
  engine_->Accept();
  engine_->thread = std::jthread([this] { engine_->hub.io.run(); });
}

void Server::Publish(std::string event) {
  auto text = std::make_shared<const std::string>(EventText(event));
  asio::post(engine_->hub.io, [this, text = std::move(text)] {
    for (const auto& connection : std::set(engine_->hub.streams)) connection->Push(text);
  });
}

}  // namespace csnake::explorer
