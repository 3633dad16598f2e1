csnake_preloaded(csnake_simulated derived.c files.c next.c now.c sockets.c streams.c syscalls.c timers.c transfers.c wait.c
                 waits.c)
csnake_export_versions(csnake_simulated pthread_cond_timedwait pthread_cond_wait)
