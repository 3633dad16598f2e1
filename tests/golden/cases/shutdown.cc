// Leaving because the program shuts down is no error. A flag that stops only some work is a state like any other.
#include <atomic>
#include <cstdio>

struct Server {
  void Tick() {
    if (stopping_) return;  // [!detector] shutdown
    if (stop_writes_) {  // [detector=1] stalled
      std::printf("stalled\n");
      return;
    }
    ++ticks_;
  }
  bool Reconnect(int peer) {
    if (shutdown_requested_.load()) return false;  // [!error_return] shutdown
    if (peer == 9) return false;  // [error_return] connected 0
    ++ticks_;
    return true;
  }
  void Stop() { stopping_ = shutdown_requested_ = stop_writes_ = true; }

  std::atomic<bool> stopping_{false}, shutdown_requested_{false};
  bool stop_writes_ = false;
  int ticks_ = 0;
};

int main() {
  Server server;
  server.Tick();
  std::printf("connected %d\n", server.Reconnect(1));
  server.Stop();
}
