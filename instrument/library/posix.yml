# libc and POSIX. One entry a line; docs/code.md#library-tables says what the keys mean.

# Sockets. What a non-blocking socket answers when it must wait is usual. `slow`: a disk, a network or a name server may keep the call waiting.
- {call: socket, from: sys/socket.h, returns: -1, errno: EMFILE}
- {call: socketpair, from: sys/socket.h, returns: -1, errno: EMFILE}
- {call: connect, from: sys/socket.h, returns: -1, errno: ECONNREFUSED, usual: [EINPROGRESS, EALREADY, EISCONN, EINTR, EAGAIN], slow: true}
- {call: bind, from: sys/socket.h, returns: -1, errno: EADDRINUSE}
- {call: listen, from: sys/socket.h, returns: -1, errno: EADDRINUSE}
- {call: [accept, accept4], from: sys/socket.h, returns: -1, errno: EMFILE, usual: [EAGAIN, EWOULDBLOCK, EINTR]}
- {call: [send, sendto, sendmsg, sendmmsg], from: sys/socket.h, returns: -1, errno: ECONNRESET, usual: [EAGAIN, EWOULDBLOCK, EINTR], slow: true}
- {call: [recv, recvfrom, recvmsg, recvmmsg], from: sys/socket.h, returns: -1, errno: ECONNRESET, usual: [EAGAIN, EWOULDBLOCK, EINTR], slow: true}
- {call: shutdown, from: sys/socket.h, returns: -1, errno: ENOTCONN}
- {call: [getsockopt, setsockopt], from: sys/socket.h, returns: -1, errno: ENOBUFS}
- {call: [getsockname, getpeername], from: sys/socket.h, returns: -1, errno: ENOTCONN}
- {call: sendfile, from: sys/sendfile.h, returns: -1, errno: EIO, usual: [EAGAIN, EINTR], slow: true}
- {call: splice, from: [fcntl.h, bits/fcntl-linux.h], returns: -1, errno: EIO, usual: [EAGAIN, EINTR], slow: true}
- {call: getaddrinfo, from: netdb.h, returns: -3, fails_when: nonzero, slow: true}  # EAI_AGAIN
- {call: getnameinfo, from: netdb.h, returns: -3, fails_when: nonzero, slow: true}
- {call: gethostbyname, from: netdb.h, returns: "null", slow: true}
- {call: inet_pton, from: arpa/inet.h, returns: 0, fails_when: nonpositive}

# Waiting.
- {call: [epoll_create, epoll_create1], from: sys/epoll.h, returns: -1, errno: EMFILE}
- {call: epoll_ctl, from: sys/epoll.h, returns: -1, errno: ENOSPC}
- {call: [epoll_wait, epoll_pwait], from: sys/epoll.h, returns: -1, errno: EBADF, usual: [EINTR]}
- {call: [poll, ppoll], from: [sys/poll.h, poll.h], returns: -1, errno: ENOMEM, usual: [EINTR]}
- {call: [select, pselect], from: sys/select.h, returns: -1, errno: EBADF, usual: [EINTR]}
- {call: eventfd, from: sys/eventfd.h, returns: -1, errno: EMFILE}
- {call: timerfd_create, from: sys/timerfd.h, returns: -1, errno: EMFILE}
- {call: timerfd_settime, from: sys/timerfd.h, returns: -1, errno: EINVAL}
- {call: inotify_add_watch, from: sys/inotify.h, returns: -1, errno: ENOSPC}

# Descriptors and files.
- {call: [read, readv, pread, pread64, preadv], from: [unistd.h, sys/uio.h], returns: -1, errno: EIO, usual: [EAGAIN, EWOULDBLOCK, EINTR], slow: true}
- {call: [write, writev, pwrite, pwrite64, pwritev], from: [unistd.h, sys/uio.h], returns: -1, errno: ENOSPC, usual: [EAGAIN, EWOULDBLOCK, EINTR], slow: true}
- {call: [open, open64, openat, openat64, creat], from: fcntl.h, returns: -1, errno: EMFILE}
- {call: close, from: unistd.h, returns: -1, errno: EIO, makes_call: true, usual: [EINTR]}  # Not closing would leak the descriptor.
- {call: [fsync, fdatasync], from: unistd.h, returns: -1, errno: EIO, slow: true}
- {call: sync_file_range, from: [fcntl.h, bits/fcntl-linux.h], returns: -1, errno: EIO, slow: true}
- {call: [ftruncate, ftruncate64, truncate], from: unistd.h, returns: -1, errno: EIO}
- {call: [posix_fallocate, posix_fallocate64], from: fcntl.h, returns: errno, errno: ENOSPC}
- {call: fallocate, from: [fcntl.h, bits/fcntl-linux.h], returns: -1, errno: ENOSPC}
- {call: [lseek, lseek64], from: unistd.h, returns: -1, errno: EINVAL}
- {call: [dup, dup2, dup3], from: unistd.h, returns: -1, errno: EMFILE}
- {call: [pipe, pipe2], from: unistd.h, returns: -1, errno: EMFILE}
- {call: fcntl, from: fcntl.h, returns: -1, errno: EACCES, usual: [EAGAIN, EACCES]}
- {call: flock, from: sys/file.h, returns: -1, errno: EWOULDBLOCK}
- {call: ioctl, from: sys/ioctl.h, returns: -1, errno: EIO}
- {call: [rename, renameat], from: stdio.h, returns: -1, errno: EIO}
- {call: remove, from: stdio.h, returns: -1, errno: EIO, usual: [ENOENT]}
- {call: [unlink, unlinkat], from: unistd.h, returns: -1, errno: EIO, usual: [ENOENT]}
- {call: [link, symlink, chdir, rmdir], from: unistd.h, returns: -1, errno: EIO}
- {call: [access, readlink], from: unistd.h, returns: -1, errno: EACCES, usual: [ENOENT]}
- {call: [mkdir, mkdirat], from: sys/stat.h, returns: -1, errno: EACCES, usual: [EEXIST]}
- {call: [stat, fstat, lstat, fstatat], from: sys/stat.h, returns: -1, errno: EIO, usual: [ENOENT]}
- {call: [chmod, fchmod], from: sys/stat.h, returns: -1, errno: EPERM}
- {call: [statvfs, fstatvfs], from: sys/statvfs.h, returns: -1, errno: EIO}
- {call: [mmap, mmap64], from: sys/mman.h, returns: -1, errno: ENOMEM}  # MAP_FAILED
- {call: msync, from: sys/mman.h, returns: -1, errno: EIO, slow: true}
- {call: munmap, from: sys/mman.h, returns: -1, errno: EINVAL, makes_call: true}
- {call: [mlock, mprotect, madvise], from: sys/mman.h, returns: -1, errno: ENOMEM}
- {call: shm_open, from: sys/mman.h, returns: -1, errno: EMFILE}
- {call: opendir, from: dirent.h, returns: "null", errno: EMFILE}
- {call: scandir, from: dirent.h, returns: -1, errno: ENOMEM}
- {call: [mkstemp, mkdtemp], from: stdlib.h, off: "temporary names are made by tests and set-up rather than by the system at work", returns: -1, errno: EEXIST}
- {call: realpath, from: stdlib.h, returns: "null", errno: EACCES}

# Streams of the C library. 0 items read is the end of a file as well, so reading counts both.
- {call: [fopen, fopen64, freopen, tmpfile], from: stdio.h, returns: "null", errno: EMFILE}
- {call: [fdopen, popen], from: stdio.h, returns: "null", errno: EMFILE}
- {call: fread, from: stdio.h, returns: 0, errno: EIO}
- {call: fwrite, from: stdio.h, returns: 0, errno: ENOSPC}
- {call: fgets, from: stdio.h, returns: "null", errno: EIO}
- {call: fputs, from: stdio.h, returns: -1, errno: ENOSPC, fails_when: negative}
- {call: fflush, from: stdio.h, returns: -1, errno: ENOSPC}
- {call: fclose, from: stdio.h, returns: -1, errno: EIO, makes_call: true}
- {call: [fseek, fseeko, fsetpos], from: stdio.h, returns: -1, errno: EINVAL}
- {call: [ftell, ftello], from: stdio.h, returns: -1, errno: EBADF}
- {call: [getline, getdelim], from: stdio.h, returns: -1, errno: EIO}
- {call: [fprintf, vfprintf], from: stdio.h, off: "mostly logs and reports, where nobody looks at what it returns", returns: -1, errno: ENOSPC}

# Processes and threads.
- {call: fork, from: unistd.h, returns: -1, errno: EAGAIN}
- {call: posix_spawn, from: spawn.h, returns: errno, errno: EAGAIN}
- {call: posix_spawnp, from: spawn.h, returns: errno, errno: EAGAIN}
- {call: [execv, execve, execvp], from: unistd.h, returns: -1, errno: ENOENT}
- {call: [waitpid, wait], from: sys/wait.h, returns: -1, errno: ECHILD, usual: [EINTR]}
- {call: kill, from: signal.h, returns: -1, errno: ESRCH}
- {call: setrlimit, from: sys/resource.h, returns: -1, errno: EPERM}
- {call: pthread_create, from: pthread.h, returns: errno, errno: EAGAIN}
- {call: [pthread_mutex_trylock, pthread_mutex_timedlock], from: pthread.h, returns: errno, errno: EBUSY}
- {call: pthread_cond_timedwait, from: pthread.h, returns: errno, errno: ETIMEDOUT}
- {call: [sem_open, sem_timedwait, sem_trywait], from: semaphore.h, off: "which values tell a failure differs from call to call", returns: -1, errno: EAGAIN}
- {call: [malloc, calloc, realloc], from: stdlib.h, off: "memory runs out for the whole process at once, and few programs go on after it", returns: "null", errno: ENOMEM}
- {call: [posix_memalign, aligned_alloc], from: stdlib.h, off: "memory runs out for the whole process at once, and few programs go on after it", returns: "null", errno: ENOMEM}
- {call: dlopen, from: dlfcn.h, returns: "null"}
- {call: getrandom, from: sys/random.h, returns: -1, errno: EAGAIN, usual: [EINTR]}
- {call: clock_gettime, from: time.h, off: "fails only for a clock that does not exist", returns: -1, errno: EINVAL}
