// Flags of tests in classes, and fail points. A flag that the program sets is none, whatever it is called, and neither
// is one that only turns a real limit on.
#include <atomic>
#include <cstdio>
#include <stdexcept>
#include <vector>

struct FailPoint {
  bool Fires() const { return hits > 0; }
  int hits = 0;
};
FailPoint before_sync;

class Disk {
 public:
  void FailWrites(bool on) { fail_writes_ = on; }
  void Check(bool on) { debug_checks_ = on; }
  void Break() { fail_stop_ = true; }

  void Write() {
    if (fail_writes_.load()) throw std::runtime_error("as told");  // [!throw] failure switches
    if (before_sync.Fires()) throw std::runtime_error("no sync");  // [!throw] failure switches // [!negation] failure switches
    if (fail_stop_) throw std::runtime_error("stopped");           // [throw] stopped
    if (debug_checks_ && queue_.size() > 8) throw std::runtime_error("too long");  // [throw] too long
    queue_.push_back(1);
  }

 private:
  std::atomic<bool> fail_writes_{false};
  bool debug_checks_ = false;
  bool fail_stop_ = false;
  std::vector<int> queue_;
};

int main(int count, char**) {
  Disk disk;
  disk.Check(true);
  if (count > 5) disk.Break();
  try {
    disk.Write();
  } catch (const std::exception& error) {
    std::puts(error.what());
  }
}
