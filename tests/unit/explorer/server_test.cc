// The server over loopback: ordinary clients beside hostile ones.
#include "report/explorer/server/server.h"

#include <arpa/inet.h>
#include <gtest/gtest.h>
#include <sys/socket.h>
#include <unistd.h>

#include <atomic>
#include <stdexcept>
#include <thread>

namespace csnake::explorer {
namespace {

const auto kLarge = std::make_shared<const std::string>(20 << 20, 'x');

class Client {
 public:
  explicit Client(uint16_t port, int receive_bytes = 0) : socket_(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
    if (receive_bytes > 0) setsockopt(socket_, SOL_SOCKET, SO_RCVBUF, &receive_bytes, sizeof receive_bytes);
    const timeval patience{.tv_sec = 60, .tv_usec = 0};
    setsockopt(socket_, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
    sockaddr_in address = {};
    address.sin_family = AF_INET, address.sin_port = htons(port), address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    EXPECT_EQ(connect(socket_, reinterpret_cast<sockaddr*>(&address), sizeof address), 0);
  }
  ~Client() { close(socket_); }
  Client(const Client&) = delete;
  Client& operator=(const Client&) = delete;

  void Send(const std::string& text) const { send(socket_, text.data(), text.size(), MSG_NOSIGNAL); }
  // Until `text` has come, or the server ends the connection.
  std::string ReadUntil(const std::string& text) const {
    std::string read;
    char part[4096];
    while (read.find(text) == std::string::npos) {
      const ssize_t size = recv(socket_, part, sizeof part, 0);
      if (size <= 0) break;
      read.append(part, static_cast<size_t>(size));
    }
    return read;
  }
  std::string Ask(const std::string& target) const {
    Send("GET " + target + " HTTP/1.1\r\nHost: here\r\n\r\n");
    return ReadUntil("!");
  }

 private:
  int socket_;
};

class ServerTest : public testing::Test {
 protected:
  ServerTest() {
    server_->Start([](const Request& request) -> Response {
      if (request.target == "/throw") throw std::runtime_error("oh");
      if (request.target == "/large") return {.body = kLarge};
      if (request.target == "/live")
        return {.body = std::make_shared<const std::string>("first"), .type = "text/event-stream", .stream = true};
      return Json(200, request.host + " " + request.target + " " + request.body + "!");
    });
  }
  std::unique_ptr<Server> server_ = Server::Listen("127.0.0.1", 0).value();
  const uint16_t port_ = server_->port();
};

TEST_F(ServerTest, AnswersSeveralRequestsOfAConnection) {
  const Client client(port_);
  for (const char* target : {"/one", "/two?x=%20"})
    EXPECT_NE(client.Ask(target).find("here " + std::string(target)), std::string::npos);
  const std::string answer = client.Ask("/");
  for (const char* header : {"200 OK", "nosniff", "no-store", "Content-Security-Policy: default-src 'none'"})
    EXPECT_NE(answer.find(header), std::string::npos) << answer;
}

TEST_F(ServerTest, AnAnswerToHeadHasNoBody) {
  const Client client(port_);
  client.Send("HEAD /one HTTP/1.1\r\nHost: here\r\n\r\n");
  const std::string answers = client.Ask("/two");
  EXPECT_NE(answers.find("\r\n\r\nHTTP/1.1 200"), std::string::npos) << answers;
  EXPECT_EQ(answers.find("here /one"), std::string::npos) << answers;
}

TEST_F(ServerTest, RefusesWhatIsMalformedOrTooLarge) {
  const std::pair<std::string, std::string> cases[] = {
      {"nonsense\r\n\r\n", " 400 "},
      {"GET / HTTP/1.1\r\nHost: " + std::string(100'000, 'a') + "\r\n\r\n", " 431 "},
      {"POST / HTTP/1.1\r\nContent-Length: 99999999999\r\n\r\n", " 413 "},
      {"GET /throw HTTP/1.1\r\nConnection: close\r\n\r\n", " 500 "}};
  for (const auto& [request, status] : cases) {
    const Client client(port_);
    client.Send(request);
    EXPECT_NE(client.ReadUntil("\r\n").find(status), std::string::npos) << request.substr(0, 60);
  }
}

TEST_F(ServerTest, SlowReadersAndSilentClientsHoldUpNobody) {
  std::vector<std::unique_ptr<Client>> slow;
  for (int i = 0; i < 100; ++i) {
    slow.push_back(std::make_unique<Client>(port_, 4096));
    slow.back()->Send(i % 2 == 0 ? "GET /large HTTP/1.1\r\n\r\n" : "GET /");  // Reads nothing; never ends its request.
  }
  std::vector<std::jthread> clients;
  std::atomic<int> answered = 0;
  for (int i = 0; i < 200; ++i)
    clients.emplace_back([&] { answered += Client(port_).Ask("/quick").ends_with("!") ? 1 : 0; });
  clients.clear();
  EXPECT_EQ(answered, 200);
}

TEST_F(ServerTest, StreamsGetEventsUntilTheyEnd) {
  const Client client(port_);
  client.Send("GET /live HTTP/1.1\r\n\r\n");
  EXPECT_NE(client.ReadUntil("data: first\n\n").find("text/event-stream"), std::string::npos);
  {
    const Client gone(port_);
    gone.Send("GET /live HTTP/1.1\r\n\r\n");
  }
  server_->Publish("second");
  EXPECT_EQ(client.ReadUntil("\n\n"), "data: second\n\n");
}

TEST_F(ServerTest, SaysWhyItCannotListen) {
  const auto taken = Server::Listen("127.0.0.1", port_);
  ASSERT_FALSE(taken);
  EXPECT_NE(taken.error().message.find("--port"), std::string::npos);
  EXPECT_FALSE(Server::Listen("nowhere", 0));
}

}  // namespace
}  // namespace csnake::explorer
