if(CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)
  csnake_preloaded(csnake_vdso sockets.c vdso.c)
  target_compile_options(csnake_vdso PRIVATE -ffreestanding -fvisibility=hidden -fno-stack-protector -mgeneral-regs-only
                         -fno-profile-arcs)
  target_link_options(csnake_vdso PRIVATE -nostdlib -fuse-ld=bfd -Wl,--hash-style=both,--build-id=none,--no-undefined
                      -Wl,-z,norelro -T${CMAKE_CURRENT_SOURCE_DIR}/vdso.ld)
  set_target_properties(csnake_vdso PROPERTIES LINK_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/vdso.ld)
  add_dependencies(csnake_runner csnake_vdso)
  foreach(library csnake_simulated csnake_skew)
    target_sources(${library} PRIVATE injection.c program.c starts.c)
  endforeach()
endif()
