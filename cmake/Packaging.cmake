# What `cmake --install` adds to the programs, and the packages that `cpack` makes: a Debian package, which depends on the clang of
# Debian, and a tarball, which brings its libraries along and needs nothing but a clang 22. `./dev package` makes both.
# Without CSNAKE_INSTRUMENT they are named csnake-soak, and need no LLVM.
install(FILES ${PROJECT_SOURCE_DIR}/instrument/hooks/csnake.h DESTINATION include)
install(FILES ${PROJECT_SOURCE_DIR}/config/schema.json DESTINATION share/csnake)
# `csnake build` looks for Bazel's toolchain above its own folder, installed or not.
configure_file(${PROJECT_SOURCE_DIR}/cmake/bazel/toolchain.bzl ${CMAKE_BINARY_DIR}/share/csnake/bazel/toolchain.bzl COPYONLY)
install(FILES ${PROJECT_SOURCE_DIR}/cmake/bazel/toolchain.bzl DESTINATION share/csnake/bazel)
set(leftovers REGEX "/(\\.csnake|__pycache__|build)$" EXCLUDE)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/docs ${PROJECT_SOURCE_DIR}/examples DESTINATION share/doc/csnake ${leftovers})
# `csnake init` looks for its recipes here, because container images delete share/doc.
file(CREATE_LINK ${PROJECT_SOURCE_DIR}/examples ${CMAKE_BINARY_DIR}/share/csnake/recipes SYMBOLIC)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/examples/ DESTINATION share/csnake/recipes ${leftovers})
install(FILES ${PROJECT_SOURCE_DIR}/LICENSE DESTINATION share/doc/csnake RENAME copyright)

# Where a package has its libraries. Those libraries look there for their own, too, so it must not be a RUNPATH.
foreach(program csnake csnake-cc csnake-relay csnake-scrape csnake-supervisor)
  if(TARGET ${program})
    set_target_properties(${program} PROPERTIES INSTALL_RPATH "$ORIGIN/../lib/csnake")
    target_link_options(${program} PRIVATE -Wl,--disable-new-dtags)
  endif()
endforeach()

# Man pages and completions come from the program itself.
install(CODE "execute_process(COMMAND \${CMAKE_COMMAND} -DCSNAKE=$<TARGET_FILE:csnake> -DVERSION=${PROJECT_VERSION}
  -DOUT=\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/share -P ${PROJECT_SOURCE_DIR}/cmake/InstallTexts.cmake COMMAND_ERROR_IS_FATAL ANY)")

set(CPACK_GENERATOR DEB TGZ)
set(CPACK_PACKAGE_VENDOR CSnake)
set(CPACK_PACKAGE_CONTACT "The CSnake authors <csnake@localhost>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "Finds self-sustaining cascading failures in C++ and C distributed systems")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_PRE_BUILD_SCRIPTS ${PROJECT_SOURCE_DIR}/cmake/BundleLibraries.cmake)
foreach(name libstdc++.so.6 libgcc_s.so.1)
  execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=${name} OUTPUT_VARIABLE library OUTPUT_STRIP_TRAILING_WHITESPACE)
  list(APPEND CPACK_CSNAKE_GCC_LIBRARIES ${library})
endforeach()
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION devel)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
if(CSNAKE_INSTRUMENT)
  set(CPACK_DEBIAN_PACKAGE_DEPENDS "clang-22, llvm-22")  # The compiler, and the archiver that csnake-llvm-ar leads to.
  set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "lld-22, git, python3")
  set(CPACK_DEBIAN_PACKAGE_CONFLICTS csnake-soak)
  set(CPACK_DEBIAN_PACKAGE_REPLACES csnake-soak)
else()
  set(CPACK_PACKAGE_NAME csnake-soak)
  set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "git, python3")
endif()
include(CPack)
