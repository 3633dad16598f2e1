csnake_library(campaign SOURCES analysis.cc earlier_outages.cc exclusions.cc leads.cc experiments.cc merge.cc phases.cc put_to_test.cc refusals.cc renew.cc single_runs.cc soak_campaign.cc soak_story.cc
               PUBLIC csnake::model csnake::config csnake::impact csnake::runner csnake::soak csnake::solver csnake::store PRIVATE csnake::slurm csnake::fca csnake::stitcher fmt::fmt)
# What a verdict rests on.
target_sources(csnake_campaign PRIVATE anew.cc basis.cc)
# Experiments with the tests.
target_sources(csnake_campaign PRIVATE closings.cc held_tests.cc)
target_sources(csnake_campaign PRIVATE doses.cc explorer.cc growing_work.cc plan.cc possible.cc replay.cc test_campaign.cc test_loop.cc test_strategy.cc)
csnake_batch(csnake_campaign 4)
