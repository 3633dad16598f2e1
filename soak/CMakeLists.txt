find_package(fmt REQUIRED)
find_package(Threads REQUIRED)
csnake_library(soak SOURCES margin_summary.cc obstacles.cc session.cc stored.cc survival.cc sweep_log.cc thresholds.cc
                            judge/borne.cc judge/describe.cc judge/judge.cc judge/levels.cc judge/load_check.cc
                            asked.cc judge/background.cc judge/convergence.cc judge/effort.cc
                            judge/margins.cc judge/measures.cc judge/sources.cc judge/trials.cc run/healthy.cc run/jobs.cc
                            run/real_world.cc run/recorder.cc run/speed.cc run/start.cc run/survey.cc run/system.cc
                            search/agenda.cc search/amplifiers.cc search/bisection.cc search/capacity.cc search/conclusions.cc
                            search/confirm.cc search/costs.cc search/feedback.cc search/follow.cc search/knock_outs.cc search/outages.cc
                            search/required.cc search/search.cc search/shrink.cc search/stalls.cc search/suspects.cc
                            search/scales.cc search/table.cc search/wanted.cc search/work.cc
               PUBLIC csnake::model csnake::config csnake::runner csnake::store PRIVATE fmt::fmt Threads::Threads)
target_sources(csnake_soak PRIVATE judge/device_knee.cc run/relaying.cc search/events.cc tolerance.cc untried.cc
                                   run/spare.cc search/recoveries.cc)
csnake_batch(csnake_soak 6 judge/borne.cc judge/describe.cc judge/device_knee.cc judge/effort.cc judge/judge.cc judge/margins.cc
  judge/measures.cc judge/sources.cc)
