csnake_preloaded(csnake_skew skew.c ../clocks/next.c)
