#include "runner/run_page.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <span>

#include "instrument/hooks/page.h"

namespace csnake::runner {

static_assert(kArmedMax == CSNAKE_PAGE_FAULTS && kHeldMax == CSNAKE_PAGE_HOLDS);
namespace {

template <typename T>
T Load(T& field) {
  return std::atomic_ref(field).load(std::memory_order_acquire);
}

template <typename T>
void Store(T& field, T value) {
  std::atomic_ref(field).store(value, std::memory_order_release);
}

std::unexpected<model::Error> Unavailable(const std::string& path, int error) {
  return model::Fail(model::Code::kUnavailable,
                     "cannot make " + path + ", which tells the processes of a run what is armed: " +
                         std::strerror(error) + "; check that the folder exists and has space");
}

}  // namespace

model::Result<RunPage> RunPage::Make(const std::string& directory, bool body_hooks) {
  const std::string path = directory + "/" CSNAKE_PAGE_FILE;
  const int file = open(path.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
  if (file < 0) return Unavailable(path, errno);
  fchmod(file, 0666);  // For processes that become another user; the folder keeps strangers out.
  const int full = posix_fallocate(file, 0, CSNAKE_PAGE_BYTES);
  void* const memory =
      full != 0 ? MAP_FAILED : mmap(nullptr, CSNAKE_PAGE_BYTES, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  const int error = full != 0 ? full : errno;
  close(file);
  if (memory == MAP_FAILED) return Unavailable(path, error);
  auto* const page = static_cast<csnake_page*>(memory);
  page->body_hooks = body_hooks ? 1 : 0;
  page->turn = 1;
  Store(page->magic, uint64_t{CSNAKE_PAGE_MAGIC});
  return RunPage(page);
}

void RunPage::Unmap::operator()(csnake_page* page) const { munmap(page, CSNAKE_PAGE_BYTES); }

model::Result<int> RunPage::Arm(const Armed& armed) {
  constexpr int kPlaces = CSNAKE_PAGE_FAULTS;
  int number = next_;
  while (page_->fault[number].site != 0) {
    number = (number + 1) % kPlaces;
    if (number == next_)
      return model::Fail(model::Code::kInvalidArgument,
                         std::to_string(kPlaces) + " faults are armed already; disarm one first");
  }
  next_ = (number + 1) % kPlaces;
  csnake_page_fault& fault = page_->fault[number];
  fault = {};
  fault.value = armed.fault.value;
  fault.process = armed.process;
  fault.begin_ns = armed.begin_ns;
  fault.end_ns = armed.end_ns;
  fault.first_hit = static_cast<uint64_t>(armed.dose.first_hit);
  fault.hits = static_cast<uint64_t>(armed.dose.hits);
  fault.delay_ns = armed.dose.delay_ns;
  fault.total_ns = armed.dose.total_ns;
  if (const model::ServerId& server = armed.dose.server; server.number > 0)
    page_->server = {server.main_loop.value, static_cast<uint32_t>(server.number), 0};
  Store(fault.site, armed.fault.site.value);
  std::atomic_ref(page_->turn).fetch_add(1, std::memory_order_release);
  return number;
}

Made RunPage::Look(int number) const {
  csnake_page_fault& fault = page_->fault[number];
  const int64_t now_ns = std::chrono::steady_clock::now().time_since_epoch().count();
  Made made{
      .process = Load(fault.owner),
      .reached = Load(fault.reached),
      .fired = Load(fault.fired),
      .first_ns = Load(fault.first_ns),
      .last_ns = Load(fault.last_ns),
      .slept_ns = std::max<int64_t>(0, Load(fault.granted_ns) - std::max<int64_t>(0, Load(fault.until_ns) - now_ns))};
  const std::span text(fault.program);
  made.program.assign(text.begin(), std::find(text.begin(), text.end(), '\0'));
  return made;
}

void RunPage::Disarm(int number) {
  Store(page_->fault[number].site, uint64_t{0});
  std::atomic_ref(page_->turn).fetch_add(1, std::memory_order_release);
}

model::Result<void> RunPage::Hold(std::span<const model::Fault> faults, int64_t end_ns) {
  if (faults.size() > kHeldMax)
    return model::Fail(model::Code::kInvalidArgument,
                       "at most " + std::to_string(kHeldMax) + " faults can be knocked out at once");
  Release();
  for (size_t i = 0; i < kHeldMax; ++i)
    page_->hold[i] =
        i < faults.size() ? csnake_page_hold{faults[i].site.value, faults[i].value, 0} : csnake_page_hold{};
  Store(page_->hold_end_ns, end_ns);
  Store(page_->holds, uint64_t{faults.size()});
  std::atomic_ref(page_->turn).fetch_add(1, std::memory_order_release);
  return {};
}

uint64_t RunPage::Held() const {
  uint64_t held = 0;
  for (csnake_page_hold& hold : page_->hold) held += Load(hold.held);
  return held;
}

void RunPage::Release() {
  Store(page_->holds, uint64_t{0});
  std::atomic_ref(page_->turn).fetch_add(1, std::memory_order_release);
}

void RunPage::SetCost(model::SiteId loop, int64_t each_ns, uint32_t process) {
  Store(page_->cost.site_in_one, uint64_t{0});
  Store(page_->cost.site, uint64_t{0});
  Store(page_->cost.each_ns, each_ns);
  Store(page_->cost.process, process);
  Store(process > 0 ? page_->cost.site_in_one : page_->cost.site, each_ns > 0 ? loop.value : 0);
  std::atomic_ref(page_->turn).fetch_add(1, std::memory_order_release);
}

uint64_t RunPage::Paid() const { return Load(page_->cost.paid); }

void RunPage::BoundCost(int64_t iterations) { Store(page_->costly_iterations, static_cast<uint64_t>(iterations)); }

void RunPage::Lower(const model::LoweredLimit& limit) {
  page_->lowered.outcome = !model::HasOutcomes(limit.check.kind) || limit.check.value != 0 ? 1 : 0;
  page_->lowered.headroom = static_cast<float>(limit.usual_headroom - limit.headroom);
  Store(page_->lowered.comparison, limit.comparison);
  Store(page_->lowered.site, limit.check.site.value);
  std::atomic_ref(page_->turn).fetch_add(1, std::memory_order_release);
}

}  // namespace csnake::runner
