#include "runner/intercept/relay/filter.h"

#include <fcntl.h>
#include <seccomp.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <initializer_list>

#include "runner/intercept/relay/line.h"
#include "runner/intercept/relay/loop.h"
#include "runner/intercept/relay/tcp_timers.h"

namespace csnake::relay {
namespace {

void Check(int result) {
  errno = -result;
  Must(result, "make a seccomp filter");
}

}  // namespace

void WriteFilter(int file, bool has_links, bool has_names, bool has_disk) {
  constexpr unsigned kLevelWithNotify = 5;
  Check(seccomp_api_set(kLevelWithNotify));  // A kernel that refuses tells the supervisor why.
  scmp_filter_ctx filter = seccomp_init(SCMP_ACT_ALLOW);
  const auto take = [&](std::initializer_list<int> numbers, std::initializer_list<scmp_arg_cmp> only = {}) {
    for (const int number : numbers)
      Check(seccomp_rule_add_array(filter, SCMP_ACT_NOTIFY, number, static_cast<unsigned>(only.size()), only.begin()));
  };
  Check(seccomp_attr_set(filter, SCMP_FLTATR_ACT_BADARCH, SCMP_ACT_NOTIFY));
  if (has_links) {
    take({SYS_socket}, {{0, SCMP_CMP_MASKED_EQ, UINT32_MAX, AF_INET}});
    take({SYS_socket}, {{0, SCMP_CMP_MASKED_EQ, UINT32_MAX, AF_INET6}});
    take({SYS_bind, SYS_listen, SYS_connect, SYS_getpeername});
    take({SYS_sendto}, {{4, SCMP_CMP_NE, 0, 0}});  // With an address.
    take({SYS_sendmsg}, {{2, SCMP_CMP_NE, kLineFlags, 0}});
    take({SYS_sendmmsg});
    for (const auto& [level, name] : kTimerOptions)
      take({SYS_setsockopt}, {{1, SCMP_CMP_MASKED_EQ, UINT32_MAX, static_cast<uint64_t>(level)},
                              {2, SCMP_CMP_MASKED_EQ, UINT32_MAX, static_cast<uint64_t>(name)}});
  }
  if (has_names) {  // Any file that is opened to be read may be /etc/resolv.conf.
    take({SCMP_SYS(open)}, {{1, SCMP_CMP_MASKED_EQ, O_ACCMODE | O_DIRECTORY, O_RDONLY}});
    take({SYS_openat}, {{2, SCMP_CMP_MASKED_EQ, O_ACCMODE | O_DIRECTORY, O_RDONLY}});
  }
  if (has_disk) {
    take({SYS_read, SYS_pread64, SYS_readv, SYS_preadv, SYS_preadv2, SYS_write, SYS_pwrite64, SYS_writev, SYS_pwritev,
          SYS_pwritev2, SYS_sendfile, SYS_splice, SYS_copy_file_range, SYS_io_submit});
    take({SYS_fsync, SYS_fdatasync, SYS_syncfs, SYS_sync, SYS_sync_file_range});
    take({SYS_ftruncate, SYS_fallocate, SYS_truncate, SYS_renameat2, SYS_linkat, SYS_symlinkat, SYS_unlinkat,
          SYS_mkdirat, SYS_utimensat, SCMP_SYS(creat), SCMP_SYS(rename), SCMP_SYS(renameat), SCMP_SYS(link),
          SCMP_SYS(symlink), SCMP_SYS(unlink), SCMP_SYS(mkdir), SCMP_SYS(rmdir)});
    for (const uint64_t flag : {uint64_t{O_CREAT}, uint64_t{O_TRUNC}}) {
      take({SCMP_SYS(open)}, {{1, SCMP_CMP_MASKED_EQ, flag, flag}});
      take({SYS_openat}, {{2, SCMP_CMP_MASKED_EQ, flag, flag}});
    }
    take({SYS_mmap}, {{3, SCMP_CMP_MASKED_EQ, MAP_SYNC, MAP_SYNC}});
    take({SYS_msync}, {{2, SCMP_CMP_MASKED_EQ, MS_SYNC, MS_SYNC}});
  }
  Check(seccomp_export_bpf(filter, file));
  seccomp_release(filter);
}

bool IsOwnArchitecture(uint32_t architecture) { return architecture == seccomp_arch_native(); }

bool IsOfSocket(int number) {
  return number == SYS_socket || number == SYS_bind || number == SYS_listen || number == SYS_connect ||
         number == SYS_getpeername || number == SYS_sendto || number == SYS_sendmsg || number == SYS_sendmmsg ||
         number == SYS_setsockopt;
}

}  // namespace csnake::relay
