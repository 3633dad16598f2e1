// A call that announces a fatal exit is no delay point. One before an ordinary exit is.
#include <cstdlib>

struct Host {
  virtual ~Host() = default;
  virtual void Save(int) {}
  virtual void Report(int) {}
  virtual void OnFatalError(int) {}
  virtual void Run() = 0;
};

struct Quiet : Host {
  void Run() override {}
};

static void Commit(Host& host, int entry) {
  if (entry == 7) {
    host.Report(entry);  // [!delay] fatal exit
    std::exit(-1);
  }
  if (entry == 8) host.OnFatalError(entry);  // [!delay] fatal exit
  host.Save(entry);  // [delay]
  std::exit(0);
}

int main() {
  Quiet host;
  Commit(host, 1);
}
