#include "store/spool/live_margins.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <atomic>
#include <bit>
#include <cerrno>
#include <cmath>
#include <span>
#include <system_error>

#include "instrument/hooks/margin_table.h"

namespace csnake::store {
namespace {

constexpr size_t kBytes = CSNAKE_MARGIN_SLOTS * sizeof(csnake_margin);

std::unexpected<model::Error> Unavailable(const std::string& path, int error) {
  return model::Fail(model::Code::kUnavailable,
                     "cannot make " + path + ", in which the processes of a run note their margins: " +
                         std::generic_category().message(error) + "; check that the folder exists and has space");
}

// A process may have written anything there.
std::optional<Distances> TakeRange(uint64_t& range) {
  if (std::atomic_ref(range).load(std::memory_order_relaxed) == 0) return std::nullopt;
  const uint64_t taken = std::atomic_ref(range).exchange(0, std::memory_order_acquire);
  const Distances distances{std::bit_cast<float>(~static_cast<uint32_t>(taken >> 32)),
                            std::bit_cast<float>(static_cast<uint32_t>(taken))};
  const bool sound = distances.least >= 0 && distances.least <= distances.most && std::isfinite(distances.most);
  return sound ? std::optional(distances) : std::nullopt;
}

}  // namespace

std::optional<Distances> LiveMargin::From(bool outcome) const {
  if (is_wait) return speaking_for[0];
  std::optional<Distances> distances = speaking_for[outcome ? 0 : 1];
  if (distances && speaking_for[outcome ? 1 : 0]) distances->least = 0;
  return distances;
}

void LiveMargins::Unmap::operator()(csnake_margin* table) const { munmap(table, kBytes); }

model::Result<LiveMargins> LiveMargins::Make(const std::string& directory) {
  const std::string path = directory + "/" CSNAKE_MARGINS_FILE;
  const int file = open(path.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
  if (file < 0) return Unavailable(path, errno);
  fchmod(file, 0666);  // For processes that become another user; the folder keeps strangers out.
  const int full = posix_fallocate(file, 0, kBytes);
  void* const memory = full != 0 ? MAP_FAILED : mmap(nullptr, kBytes, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  const int error = full != 0 ? full : errno;
  close(file);
  if (memory == MAP_FAILED) return Unavailable(path, error);
  return LiveMargins(static_cast<csnake_margin*>(memory));
}

std::vector<LiveMargin> LiveMargins::Take() {
  std::vector<LiveMargin> margins;
  for (csnake_margin& slot : std::span(table_.get(), CSNAKE_MARGIN_SLOTS)) {
    const uint64_t key = std::atomic_ref(slot.key).load(std::memory_order_relaxed);
    if (key == 0) continue;
    const std::array taken = {TakeRange(slot.range[0]), TakeRange(slot.range[1])};
    if (!taken[0] && !taken[1]) continue;
    margins.push_back({.site = {std::atomic_ref(slot.site).load(std::memory_order_relaxed)},
                       .comparison = key,
                       .is_wait = (key & CSNAKE_MARGIN_WAIT) != 0,
                       .speaking_for = taken});
  }
  std::atomic_ref(table_->site).fetch_add(1, std::memory_order_relaxed);
  return margins;
}

}  // namespace csnake::store
