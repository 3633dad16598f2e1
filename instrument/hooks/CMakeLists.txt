find_package(Threads REQUIRED)
# Linked into targets by csnake-cc and csnake-c++. C, libc only, never instrumented, no exceptions of its own.
# Static for programs; shared for libraries, so that a program without hooks can load them. That one has no soname: what
# needs it names it by its path, and no run path of the target is touched. It stays when the library that brought it goes,
# because threads and forks call into it until the process ends.
set(sources contexts.c costs.c environment.c events.c faults.c holds.c files.c library.c margins.c modules.c page.c real_time.c spool.c starts.c)
list(APPEND sources branches.c filter.c processes.c sandbox.c system.c timers.c)
add_library(csnake_rt STATIC ${sources} entries.c)
target_compile_definitions(csnake_rt PRIVATE CSNAKE_FOR_PROGRAMS)
add_library(csnake_rt_shared SHARED ${sources})
foreach(target csnake_rt csnake_rt_shared)
  target_compile_options(${target} PRIVATE -Wall -Wextra -Wshadow -O2 -fno-omit-frame-pointer -ftls-model=initial-exec
                         -fno-exceptions -funwind-tables)
  target_compile_options(${target} PUBLIC -Wno-attributes)  # hooks.h has inline functions that must not be inlined.
  target_include_directories(${target} PUBLIC ${PROJECT_SOURCE_DIR})
  target_link_libraries(${target} PUBLIC Threads::Threads)
endforeach()
set_target_properties(csnake_rt_shared PROPERTIES OUTPUT_NAME csnake_rt NO_SONAME ON
                      LIBRARY_OUTPUT_DIRECTORY ${CMAKE_ARCHIVE_OUTPUT_DIRECTORY})
target_link_options(csnake_rt_shared PRIVATE -Wl,-z,nodelete)
add_library(csnake::rt ALIAS csnake_rt)
