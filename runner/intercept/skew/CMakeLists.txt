csnake_preloaded(csnake_skew skew.c ../clocks/next.c)
csnake_export_versions(csnake_skew pthread_cond_timedwait)
