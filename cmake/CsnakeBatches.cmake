# csnake_batch(TARGET COUNT [FILE...]): with the option CSNAKE_BATCHES, TARGET's C++ files compile as COUNT units.
#
# Most of a file's compile time goes into templates that its neighbours instantiate too. A hash of its name chooses a
# file's batch, so a new file moves no other. The private names within a batch must differ: when the compiler finds one
# defined twice or ambiguous, rename it, or add its file to the FILEs, which compile alone.
#
# CMake's own unity builds include by absolute paths, which would keep clones from sharing ccache.
option(CSNAKE_BATCHES "Compile several files as one (the presets for releases and tsan do it)" OFF)

function(csnake_batch target count)
  if(NOT CSNAKE_BATCHES)
    return()
  endif()
  get_target_property(sources ${target} SOURCES)
  file(RELATIVE_PATH folder ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR})
  set(units "")
  foreach(source IN LISTS sources)
    if(IS_ABSOLUTE ${source} OR NOT source MATCHES "\\.cc$" OR source IN_LIST ARGN)
      list(APPEND units ${source})
      continue()
    endif()
    cmake_path(GET source FILENAME name)
    string(MD5 hash ${name})
    string(SUBSTRING ${hash} 0 6 hash)
    math(EXPR batch "0x${hash} % ${count} + 1")
    string(APPEND text_${batch} "#include \"${folder}/${source}\"\n")
  endforeach()
  foreach(batch RANGE 1 ${count})
    set(unit ${CMAKE_CURRENT_BINARY_DIR}/${target}_${batch}.batch.cc)  # lint/checkers.py knows the ending.
    file(CONFIGURE OUTPUT ${unit} CONTENT "${text_${batch}}")
    list(APPEND units ${unit})
  endforeach()
  set_target_properties(${target} PROPERTIES SOURCES "${units}")
endfunction()
