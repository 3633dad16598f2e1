# End to end, as a user calls the programs.
#
# csnake_scenario(NAME SCRIPT [ARGUMENT...] [SLOW] [TIMED] [RELAY] [TIMEOUT seconds]) registers scenario.NAME.
#   SLOW   Only `./dev test --all` runs it.
#   TIMED  It judges by the clock, so it runs alone. Soak trials also count a busy machine against their own result.
#   RELAY  It calls `relay` of lib.sh, which then copies the relay instead of building it.
set(built_relay ${CMAKE_CURRENT_BINARY_DIR}/relay)
function(csnake_scenario name script)
  cmake_parse_arguments(PARSE_ARGV 2 ARG "SLOW;TIMED;RELAY" "TIMEOUT" "")
  set(test scenario.${name})
  set(command ${CMAKE_CURRENT_SOURCE_DIR}/${script})
  if(script MATCHES "_test[.]py$")
    list(PREPEND command /usr/bin/python3)  # Debian's Python has the YAML module.
  endif()
  if(NOT ARG_TIMEOUT)
    set(ARG_TIMEOUT 900)
  endif()
  add_test(NAME ${test} COMMAND ${command} ${ARG_UNPARSED_ARGUMENTS})
  set_tests_properties(${test} PROPERTIES LABELS scenario TIMEOUT ${ARG_TIMEOUT}
                       ENVIRONMENT "CSNAKE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};PYTHONDONTWRITEBYTECODE=1")
  if(ARG_SLOW)
    set_property(TEST ${test} PROPERTY LABELS slow)
  endif()
  if(ARG_TIMED)
    set_property(TEST ${test} APPEND PROPERTY LABELS timed)
    set_property(TEST ${test} PROPERTY RUN_SERIAL ON)
  endif()
  if(ARG_RELAY)
    set_property(TEST ${test} APPEND PROPERTY ENVIRONMENT BUILT_RELAY=${built_relay})
    set_property(TEST ${test} PROPERTY FIXTURES_REQUIRED relay)
  endif()
endfunction()

csnake_scenario(relay relay.sh ${built_relay})
set_tests_properties(scenario.relay PROPERTIES FIXTURES_SETUP relay)

# Campaigns with tests.
csnake_scenario(campaign campaign.sh RELAY TIMED)
csnake_scenario(resume resume.sh RELAY TIMED)
foreach(name damaged_store exit_codes gate_files output replay shards)
  csnake_scenario(${name} ${name}.sh RELAY)
endforeach()
foreach(name bounds catch2 containers first_use misbehaving)
  csnake_scenario(${name} ${name}.sh)
endforeach()
csnake_scenario(containers.mounts containers.sh mounts)
set_tests_properties(scenario.containers.mounts PROPERTIES SKIP_RETURN_CODE 77)
csnake_scenario(full_disk full_disk.sh RELAY SLOW TIMED)  # It needs user namespaces, which many containers forbid.

# Soaks.
foreach(name doctor slow_calls soak soak_reuse)
  csnake_scenario(${name} ${name}.sh TIMED)
endforeach()
csnake_scenario(failover failover.sh)
csnake_scenario(faults faults/faults_test.py simulated)
csnake_scenario(faults.real faults/faults_test.py real Kinds SLOW TIMED)
csnake_scenario(faults.combined faults/combined_test.py simulated Forms Verdicts)
csnake_scenario(faults.combined.real faults/combined_test.py real Forms Reproduction SLOW TIMED)
csnake_scenario(prometheus faults/metrics_test.py simulated Prometheus)
csnake_scenario(prometheus.real faults/metrics_test.py real Prometheus.test_rates_survive_a_restart_a_pause_and_a_kill Gates SLOW TIMED)
csnake_scenario(k6 faults/metrics_test.py real K6 SLOW TIMED)
set_tests_properties(scenario.k6 PROPERTIES SKIP_RETURN_CODE 77)
csnake_scenario(faults.obstacles faults/obstacles_test.py)
csnake_scenario(faults.ways faults/ways_test.py)
csnake_scenario(faults.kills faults/kills_test.py 2)
csnake_scenario(faults.kills.all faults/kills_test.py 30 SLOW)
csnake_scenario(clocks clocks.sh)
csnake_scenario(unhooked unhooked.sh)
csnake_scenario(examples.redis real_servers.sh redis SLOW TIMED TIMEOUT 1800)
csnake_scenario(examples.pgbouncer real_servers.sh pgbouncer SLOW TIMED TIMEOUT 1800)
csnake_scenario(recipes.http recipes.sh http)
foreach(name redis redis-sentinel redis-cluster postgresql galera mongodb etcd zookeeper)
  csnake_scenario(recipes.${name} recipes.sh ${name} SLOW TIMED TIMEOUT 1800)
endforeach()
set_tests_properties(scenario.recipes.mongodb PROPERTIES SKIP_RETURN_CODE 77)
csnake_scenario(bundle bundle.sh SLOW TIMED)
csnake_scenario(load_library load_library_test.py)
csnake_scenario(lost_writes lost_writes_test.py)
csnake_scenario(loads faults/loads_test.py)
csnake_scenario(suites.drivers suites/drivers.sh)
csnake_scenario(suites.headroom suites/headroom.sh)
csnake_scenario(suites.held.driver suites/held.sh driver)
csnake_scenario(suites.held.limit suites/held.sh limit)
csnake_scenario(suites.held.body suites/held.sh body SLOW)
csnake_scenario(fixed_ports fixed_ports.sh)
csnake_scenario(soak.tipping soak.sh tipping SLOW TIMED)
csnake_scenario(storms storms.sh SLOW TIMED TIMEOUT 3600)
csnake_scenario(storms.healthy storms.sh healthy SLOW TIMED)
csnake_scenario(conditional_gate conditional_gate.sh SLOW TIMED TIMEOUT 1800)
csnake_scenario(cachedb cachedb.sh SLOW TIMED)
csnake_scenario(history history.sh SLOW TIMED TIMEOUT 3600)

# The gate with a stored campaign against the gate without one: a few kinds of change, and all of them.
csnake_scenario(incremental incremental/run.py "blank in its name" "another function reads" "a comment" TIMEOUT 3600)
csnake_scenario(incremental.all incremental/run.py SLOW TIMED TIMEOUT 3600)
# The verdict in every report, and the recipes of `csnake help ci`.
csnake_scenario(verdict verdict/verdict_test.py)
csnake_scenario(recipes verdict/recipes_test.py)

# The manual and ./dev. The soak trials of docs/getting-started.md take minutes, and its edges need a quiet machine.
csnake_scenario(getting_started getting_started.py --until "6. Confirm it under load" TIMED)
csnake_scenario(getting_started.soak getting_started.py SLOW TIMED)
foreach(name dev reference)
  csnake_scenario(${name} ${name}.sh)
endforeach()

# The compilers in front of build systems, and what init and doctor say about a project.
foreach(name build_systems ccache commands compilers init openmp ordinary programs skips unhooked_limits unknown_clocks)
  csnake_scenario(${name} ${name}.sh)
endforeach()
csnake_scenario(one_parse one_parse.sh SLOW)
# One project in each build system, which must all give the same fault points.
foreach(case silence files)
  csnake_scenario(build_systems.${case} build_systems/${case}.sh)
endforeach()
foreach(case cmake_unity meson autotools)
  csnake_scenario(build_systems.${case} build_systems/${case}.sh SLOW)
  csnake_scenario(build_systems.${case}.gcc build_systems/${case}.sh gcc SLOW)
endforeach()
csnake_scenario(build_systems.bazel build_systems/bazel.sh SLOW)

# Test suites beside their own runners, and programs that restrict themselves.
csnake_scenario(ctest suites/ctest_test.py)
csnake_scenario(frameworks suites/frameworks_test.py SLOW)
csnake_scenario(runners suites/runners_test.py SLOW)
csnake_scenario(from_git from_git.sh SLOW TIMEOUT 3600)
csnake_scenario(restricted restricted/restricted_test.py)

# Real Slurm daemons and a real sshd, in namespaces of their own. They need root.
foreach(part messages runs trials)
  csnake_scenario(slurm.${part} machines/slurm.sh ${part} SLOW TIMED)
endforeach()
csnake_scenario(shard_recipes machines/recipes.sh SLOW TIMED)
