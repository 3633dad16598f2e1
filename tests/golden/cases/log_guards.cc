// A logging macro that first tests its logger holds no fault point, and neither do the arguments of its message.
#include <cstdio>
#include <memory>

struct Logger {
  int level() const { return level_; }
  void Put(int, const char* text, const char* detail) { lines_ += std::printf("%s %s\n", text, detail); }
  int level_ = 4, lines_ = 0;
};

#define LOG(LEVEL, ...) \
  if (logger_ && logger_->level() >= LEVEL) logger_->Put(LEVEL, __VA_ARGS__)

struct Server {
  bool IsBusy() const { return queued_ > 0; }
  void Serve() {
    LOG(4, "serving now", "");  // [!detector] log level
    LOG(4, "the server is", IsBusy() ? "busy" : "idle");  // [!detector] log level // [!negation] log level
    const int level = queued_ % 2 + 3;
    LOG(level, "at a computed level", "");  // [!detector] log level
    if (IsBusy()) std::printf("refused\n");  // [negation=1] refused
  }
  std::shared_ptr<Logger> logger_ = std::make_shared<Logger>();
  int queued_ = 0;
};

int main() { Server().Serve(); }
