// A test for null is never forced. The first call of each function has no peer, which the code must never use.
#include <cstdio>
#include <memory>

struct Peer {
  int id;
  const char* name;
  bool is_dropped = false;
};

static void Drop(Peer& peer) {
  peer.is_dropped = true;
  std::printf("dropped %s\n", peer.name);
}

struct Server {
  void Retry(int id) {
    if (must_retry_ && joining_ && joining_->id == id) Drop(*joining_);  // [detector=1] dropped first
  }
  void Join(const char* name) {
    joining_ = std::make_shared<Peer>(Peer{1, name});
    must_retry_ = true;
  }
  bool must_retry_ = true;
  std::shared_ptr<Peer> joining_;
};

static int Compared(Peer* peer) {
  if (peer != nullptr && peer->id == 5) {
    Drop(*peer);
    return -1;  // [error_return] dropped second
  }
  return 0;
}

static int Leaves(Peer* peer) {
  if (!peer || peer->id != 5) return 0;
  Drop(*peer);
  return -1;  // [error_return] dropped third
}

static int Nested(Peer* peer) {
  if (peer) {
    if (peer->id == 5) {
      Drop(*peer);
      return -1;  // [error_return] dropped fourth
    }
  }
  return 0;
}

int main() {
  Server server;
  server.Retry(5);
  server.Join("first");
  server.Retry(5);
  Peer second{2, "second"}, third{3, "third"}, fourth{4, "fourth"};
  int sum = Compared(nullptr) + Leaves(nullptr) + Nested(nullptr);
  sum += Compared(&second) + Leaves(&third) + Nested(&fourth);
  std::printf("sum %d\n", sum);
}
