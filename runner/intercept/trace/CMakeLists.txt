csnake_preloaded(csnake_trace calls.c descriptors.c note.c processes.c streams.c ../clocks/next.c)
# The header would define some functions of stdio inline.
target_compile_definitions(csnake_trace PRIVATE __NO_INLINE__)
target_compile_options(csnake_trace PRIVATE -fno-builtin)
