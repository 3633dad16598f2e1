# End to end, as a user calls the programs. Those that run campaigns start many short processes, so they run alone.
foreach(scenario cachedb campaign catch2 containers exit_codes first_use history replay resume shards slow_calls soak)
  add_test(NAME scenario.${scenario} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${scenario}.sh)
  set_tests_properties(scenario.${scenario} PROPERTIES RUN_SERIAL ON)
endforeach()
# The compilers in front of build systems.
foreach(scenario build_systems ccache commands dev one_parse ordinary programs)
  add_test(NAME scenario.${scenario} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${scenario}.sh)
endforeach()
foreach(scenario build_systems cachedb campaign catch2 ccache commands containers dev exit_codes first_use history one_parse ordinary programs replay resume shards slow_calls soak)
  set_tests_properties(scenario.${scenario} PROPERTIES LABELS scenario TIMEOUT 600
                       ENVIRONMENT "CSNAKE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
endforeach()
set_tests_properties(scenario.history scenario.one_parse PROPERTIES LABELS slow)
# One project in each build system, which must all give the same fault points.
foreach(case silence files cmake_unity meson autotools bazel)
  add_test(NAME scenario.build_systems.${case} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/build_systems/${case}.sh)
  set_tests_properties(scenario.build_systems.${case} PROPERTIES LABELS slow TIMEOUT 900
                       ENVIRONMENT "CSNAKE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
endforeach()
foreach(case cmake_unity meson autotools)
  add_test(NAME scenario.build_systems.${case}.gcc COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/build_systems/${case}.sh gcc)
  set_tests_properties(scenario.build_systems.${case}.gcc PROPERTIES LABELS slow TIMEOUT 900
                       ENVIRONMENT "CSNAKE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
endforeach()
set_tests_properties(scenario.build_systems.silence scenario.build_systems.files PROPERTIES LABELS scenario)
# The gate with a stored campaign against the gate without one: a few kinds of change, and all of them.
add_test(NAME scenario.incremental COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/incremental/run.py "blank in its name" "a comment")
add_test(NAME scenario.incremental.all COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/incremental/run.py)
add_test(NAME scenario.soak_reuse COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/soak_reuse.sh)
add_test(NAME scenario.soak_reuse.verdicts COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/soak_reuse.sh verdicts)
set_tests_properties(scenario.incremental scenario.incremental.all scenario.soak_reuse scenario.soak_reuse.verdicts
                     PROPERTIES LABELS scenario RUN_SERIAL ON TIMEOUT 3600
                     ENVIRONMENT "CSNAKE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};PYTHONDONTWRITEBYTECODE=1")
set_tests_properties(scenario.incremental.all scenario.soak_reuse.verdicts PROPERTIES LABELS slow)
add_test(NAME scenario.soak.tipping COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/soak.sh tipping)
set_tests_properties(scenario.soak.tipping PROPERTIES LABELS slow TIMEOUT 900 RUN_SERIAL ON
                     ENVIRONMENT "CSNAKE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
# The whole history, on machines that others use as well.
foreach(load idle processors disk)
  add_test(NAME scenario.history.${load} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/history.sh ${load})
  set_tests_properties(scenario.history.${load} PROPERTIES LABELS slow TIMEOUT 3600 RUN_SERIAL ON
                       ENVIRONMENT "CSNAKE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
endforeach()
# What doctor says about time-outs and limits that are no fault points.
add_test(NAME scenario.unhooked_limits COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/unhooked_limits.sh)
set_tests_properties(scenario.unhooked_limits PROPERTIES LABELS scenario TIMEOUT 120
                     ENVIRONMENT "CSNAKE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
# GCC behind the wrappers.
add_test(NAME scenario.compilers COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/compilers.sh)
set_tests_properties(scenario.compilers PROPERTIES LABELS scenario TIMEOUT 120
                     ENVIRONMENT "CSNAKE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
# docs/reference.md against the program.
add_test(NAME scenario.reference COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/reference.sh)
set_tests_properties(scenario.reference PROPERTIES LABELS scenario TIMEOUT 120
                     ENVIRONMENT "CSNAKE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
# The commands of docs/getting-started.md. Its soak trials take minutes, so only the slow test runs them.
add_test(NAME scenario.getting_started
         COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/getting_started.py --until "6. Confirm it under load")
add_test(NAME scenario.getting_started.soak COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/getting_started.py)
set_tests_properties(scenario.getting_started scenario.getting_started.soak PROPERTIES LABELS scenario TIMEOUT 900
                     RUN_SERIAL ON ENVIRONMENT "CSNAKE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
set_tests_properties(scenario.getting_started.soak PROPERTIES LABELS slow)
# The baseline and the triage file after slips and merges.
add_test(NAME scenario.gate_files COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/gate_files.sh)
set_tests_properties(scenario.gate_files PROPERTIES LABELS scenario TIMEOUT 600 RUN_SERIAL ON
                     ENVIRONMENT "CSNAKE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
# Store and disk. full_disk needs user namespaces, which many containers forbid.
foreach(scenario damaged_store full_disk output)
  add_test(NAME scenario.${scenario} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${scenario}.sh)
  set_tests_properties(scenario.${scenario} PROPERTIES LABELS scenario TIMEOUT 600 RUN_SERIAL ON
                       ENVIRONMENT "CSNAKE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
endforeach()
set_tests_properties(scenario.full_disk PROPERTIES LABELS slow)
# The verdict in every report, and the recipes of `csnake help ci`. Debian's Python has the YAML module.
foreach(scenario recipes verdict)
  add_test(NAME scenario.${scenario} COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/verdict/${scenario}_test.py)
  set_tests_properties(scenario.${scenario} PROPERTIES LABELS scenario TIMEOUT 600 RUN_SERIAL ON
                       ENVIRONMENT "CSNAKE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
endforeach()
add_test(NAME scenario.bounds COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/bounds.sh)
add_test(NAME scenario.misbehaving COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/misbehaving.sh)
set_tests_properties(scenario.bounds scenario.misbehaving PROPERTIES LABELS scenario TIMEOUT 600 RUN_SERIAL ON
                     ENVIRONMENT "CSNAKE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
# The soak that `csnake init` drafts, and what `csnake doctor` shows of a soak.
foreach(scenario doctor init)
  add_test(NAME scenario.${scenario} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${scenario}.sh)
  set_tests_properties(scenario.${scenario} PROPERTIES LABELS scenario TIMEOUT 300 RUN_SERIAL ON
                       ENVIRONMENT "CSNAKE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
endforeach()
add_test(NAME scenario.conditional_gate COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/conditional_gate.sh)
set_tests_properties(scenario.conditional_gate PROPERTIES LABELS slow TIMEOUT 1800 RUN_SERIAL ON
                     ENVIRONMENT "CSNAKE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
# Test suites beside their own runners, and programs that restrict themselves.
foreach(script restricted/restricted suites/ctest suites/frameworks suites/runners)
  get_filename_component(scenario ${script} NAME)
  add_test(NAME scenario.${scenario} COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${script}_test.py)
  set_tests_properties(scenario.${scenario} PROPERTIES LABELS scenario TIMEOUT 900
                       ENVIRONMENT "CSNAKE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
endforeach()
set_tests_properties(scenario.frameworks scenario.runners PROPERTIES LABELS slow)
# Real Slurm daemons and a real sshd, in namespaces of their own. They need root.
foreach(part messages runs trials)
  add_test(NAME scenario.slurm.${part} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/cluster/slurm.sh ${part})
endforeach()
add_test(NAME scenario.shard_recipes COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/cluster/recipes.sh)
set_tests_properties(scenario.slurm.messages scenario.slurm.runs scenario.slurm.trials scenario.shard_recipes
                     PROPERTIES LABELS slow TIMEOUT 900 RUN_SERIAL ON
                     ENVIRONMENT "CSNAKE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
