find_package(PkgConfig REQUIRED)
pkg_check_modules(SECCOMP REQUIRED IMPORTED_TARGET libseccomp>=2.5)
add_executable(csnake-relay address.cc bypasses.cc call.cc datagrams.cc disk_calls.cc disks.cc filter.cc flow.cc line.cc
                            loop.cc main.cc messages.cc sockets.cc streams.cc)
target_link_libraries(csnake-relay PRIVATE csnake_options PkgConfig::SECCOMP)
target_include_directories(csnake-relay PRIVATE ${PROJECT_SOURCE_DIR})
install(TARGETS csnake-relay RUNTIME)
