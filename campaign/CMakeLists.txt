csnake_library(campaign SOURCES analysis.cc soaks/unmeasured_outages.cc tests/exclusions.cc tests/leads.cc tests/experiments.cc merge.cc phases.cc soaks/put_to_test.cc tests/refusals.cc renew.cc tests/single_runs.cc soaks/soak_campaign.cc soaks/soak_story.cc
               PUBLIC csnake::model csnake::config csnake::impact csnake::runner csnake::soak csnake::solver csnake::store PRIVATE csnake::slurm csnake::fca csnake::stitcher fmt::fmt)
# The loop that makes soak trials.
target_sources(csnake_campaign PRIVATE soaks/preview.cc soaks/diagnoses.cc soaks/session.cc soaks/trial_words.cc)
# What a verdict rests on.
target_sources(csnake_campaign PRIVATE gating/anew.cc gating/basis.cc)
# Experiments with the tests.
target_sources(csnake_campaign PRIVATE held/closings.cc held/held_tests.cc)
target_sources(csnake_campaign PRIVATE tests/doses.cc tests/explorer.cc tests/growing_work.cc tests/plan.cc tests/possible.cc tests/replay.cc tests/test_campaign.cc tests/test_loop.cc tests/test_strategy.cc)
set(strikes strikes/conditions.cc strikes/strike_campaign.cc strikes/strike_findings.cc strikes/strike_ledger.cc strikes/strike_plan.cc strikes/struck_test.cc)
target_sources(csnake_campaign PRIVATE ${strikes})
csnake_batch(csnake_campaign 4 ${strikes})
csnake_library(gating SOURCES gating/assess.cc gating/decisions.cc gating/guards.cc gating/known.cc gating/one_guard.cc gating/previous.cc gating/project.cc gating/retry.cc gating/run_gate.cc
               PUBLIC csnake::campaign csnake::gate csnake::slurm PRIVATE csnake::input fmt::fmt PRECOMPILED unoptimised)
csnake_batch(csnake_gating 2)
add_subdirectory(impact)
add_subdirectory(setup)
add_subdirectory(slurm)
