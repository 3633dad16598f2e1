# Run by cpack before it packs what was installed: a tarball gets the libraries of the programs, in lib/csnake, where they look
# first. A Debian package names its dependencies instead, and brings only GCC's own libraries, since Debian's are older.
file(GLOB_RECURSE programs ${CPACK_TEMPORARY_INSTALL_DIRECTORY}/*/bin/csnake ${CPACK_TEMPORARY_INSTALL_DIRECTORY}/*/bin/csnake-cc
     ${CPACK_TEMPORARY_INSTALL_DIRECTORY}/*/bin/csnake-relay)
list(GET programs 0 program)
get_filename_component(prefix ${program}/../.. ABSOLUTE)
file(GET_RUNTIME_DEPENDENCIES EXECUTABLES ${programs} RESOLVED_DEPENDENCIES_VAR libraries UNRESOLVED_DEPENDENCIES_VAR missing
     PRE_EXCLUDE_REGEXES "^ld-linux" "^lib(c|m|dl|rt|pthread|gcc_s|stdc..)\\.so")
if(missing)
  message(FATAL_ERROR "These libraries of csnake were not found: ${missing}")
endif()
if(NOT CPACK_GENERATOR STREQUAL TGZ)
  set(libraries "")
endif()
file(INSTALL ${libraries} DESTINATION ${prefix}/lib/csnake FOLLOW_SYMLINK_CHAIN)
foreach(library IN LISTS CPACK_CSNAKE_GCC_LIBRARIES)
  cmake_path(GET library FILENAME name)
  file(MAKE_DIRECTORY ${prefix}/lib/csnake)
  file(COPY_FILE ${library} ${prefix}/lib/csnake/${name})
endforeach()
