csnake_preloaded(csnake_activity calls.c copies.c count.c shared_memory.c streams.c ../clocks/next.c)
# The header would define some functions of stdio inline.
target_compile_definitions(csnake_activity PRIVATE __NO_INLINE__)
target_compile_options(csnake_activity PRIVATE -fno-builtin)
