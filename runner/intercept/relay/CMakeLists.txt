find_package(PkgConfig REQUIRED)
pkg_check_modules(SECCOMP REQUIRED IMPORTED_TARGET libseccomp>=2.5)
add_executable(csnake-relay address.cc bypasses.cc call.cc datagrams.cc disk_calls.cc disks.cc file_changes.cc filter.cc flow.cc
                            full_disk.cc line.cc loop.cc main.cc messages.cc names.cc power_losses.cc sockets.cc streams.cc
                            tcp_timers.cc unsynced_data.cc unsynced_entries.cc)
target_link_libraries(csnake-relay PRIVATE csnake_options PkgConfig::SECCOMP)
target_include_directories(csnake-relay PRIVATE ${PROJECT_SOURCE_DIR})
install(TARGETS csnake-relay RUNTIME)
