find_package(Threads REQUIRED)
csnake_library(soak SOURCES headroom_summary.cc obstacles.cc stored.cc survival.cc sweep_log.cc thresholds.cc
                            tolerance.cc untried.cc view.cc
               PUBLIC csnake::model csnake::config csnake::runner csnake::store PRIVATE fmt::fmt Threads::Threads)
target_sources(csnake_soak PRIVATE run/event_run.cc run/healthy.cc run/jobs.cc run/real_world.cc run/recorder.cc
                                   run/relaying.cc run/spare.cc run/speed.cc run/start.cc run/stopped_load.cc run/survey.cc run/system.cc)
set(judge judge/capacity.cc judge/describe.cc judge/device_knee.cc judge/judge.cc judge/headroom.cc judge/measures.cc
          judge/service_level.cc judge/sources.cc judge/suspicion.cc)
target_sources(csnake_soak PRIVATE ${judge} judge/growth.cc judge/levels.cc judge/load_check.cc judge/window.cc)
target_sources(csnake_soak PRIVATE evidence/background.cc evidence/chance.cc evidence/compare.cc evidence/confirm.cc
                                   evidence/table.cc evidence/trials.cc)
target_sources(csnake_soak PRIVATE axes/axis.cc axes/bisection.cc axes/capacity.cc axes/climb.cc axes/stress.cc)
target_sources(csnake_soak PRIVATE follow/ablations.cc follow/amplifiers.cc follow/follow.cc follow/shrink.cc follow/size.cc
                                   follow/suspects.cc)
target_sources(csnake_soak PRIVATE findings/by_diagnosis.cc findings/conclusions.cc findings/grouping.cc findings/outages.cc findings/work.cc)
target_sources(csnake_soak PRIVATE search/agenda.cc search/costs.cc search/events.cc search/loads.cc search/order.cc
                                   search/recoveries.cc search/required.cc search/search.cc search/stalls.cc search/wanted.cc)
target_sources(csnake_soak PRIVATE run/repeated_lines.cc search/clock_check.cc)
set(diagnose diagnose/cases.cc diagnose/compare.cc diagnose/functions.cc diagnose/observed.cc diagnose/overload.cc
             diagnose/remedies.cc diagnose/repeats.cc diagnose/rounds.cc diagnose/waits.cc)
target_sources(csnake_soak PRIVATE ${diagnose})
target_sources(csnake_soak PRIVATE run/diagnoser.cc run/experiments.cc run/left_running.cc run/instance.cc run/laboratory.cc run/recording.cc)
csnake_batch(csnake_soak 6 untried.cc ${judge} ${diagnose} run/diagnoser.cc run/experiments.cc run/instance.cc)
