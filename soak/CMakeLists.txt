find_package(fmt REQUIRED)
find_package(Threads REQUIRED)
csnake_library(soak SOURCES agenda.cc borne.cc capacity.cc clock_choice.cc speed.cc checkup.cc checkup_run.cc chores.cc conclusions.cc conditional.cc
                            confirm.cc costly_loops.cc descent.cc describe.cc half_cost.cc healthy.cc judge.cc
                            knock_outs.cc levels.cc load_check.cc margin_summary.cc margins.cc
                            measures.cc outages.cc real_world.cc recorder.cc session.cc sources.cc stages.cc start.cc stored.cc survey.cc
                            sweep_log.cc system.cc tipping_point.cc trials.cc required.cc search_notes.cc vulnerable.cc
               PUBLIC csnake::model csnake::config csnake::runner csnake::store PRIVATE fmt::fmt Threads::Threads)
