// The work behind an interface is slow at its call, unless hooked code implements it.
#include <cstdio>

struct Storage {
  virtual ~Storage() = default;
  virtual void Save(int) {}
  virtual void Note(const char*) {}
  virtual void Apply(int entry) = 0;
};

struct Memory : Storage {
  void Apply(int entry) override { std::printf("applied %d\n", entry); }
};

static void Commit(Storage& storage, int entry) {
  storage.Note("commit");
  storage.Save(entry);  // [delay] // iterations 2 // role none none slow_call
  storage.Apply(entry);
}

int main() {
  Memory memory;
  Commit(memory, 1);
  Commit(memory, 2);
}
