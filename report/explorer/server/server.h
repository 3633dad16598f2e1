// report/explorer/server/server.h — HTTP 1.1 for one page and its requests, on one address.
//
//   browser <=> Server => Handler (report/explorer/api), on threads of its own
//
// Reading, writing and waiting happen on one thread, so a slow reader or a connection that says nothing holds up
// nobody. Sizes, times and the number of connections are bounded. Boost stays inside server.cc.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "model/status.h"
#include "report/explorer/api/request.h"

namespace csnake::explorer {

class Server {
 public:
  using Handler = std::function<Response(const Request&)>;  // Called from several threads.

  // Takes the port; 0: a free one. Nobody is answered before Start().
  // Errors: kInvalidArgument  the address is none; kUnavailable  the port is taken, or not allowed.
  static model::Result<std::unique_ptr<Server>> Listen(const std::string& address, uint16_t port);
  ~Server();  // Ends all connections.

  uint16_t port() const;
  void Start(Handler handler);
  // Sends an event to everybody who has a stream open (Response::stream). Who reads slowly misses some, and gets the
  // latest.
  void Publish(std::string event);

 private:
  struct Engine;
  explicit Server(std::unique_ptr<Engine> engine);
  std::unique_ptr<Engine> engine_;
};

}  // namespace csnake::explorer
