find_package(fmt REQUIRED)
csnake_library(campaign SOURCES again.cc analysis.cc bands.cc confirmations.cc damage.cc experiments.cc feedback.cc judge.cc load_check.cc merge.cc phases.cc rate_log.cc refusals.cc renew.cc soak_campaign.cc soak_story.cc soak_strategy.cc
                       tipping_point.cc trial_executor.cc trigger_cover.cc
               PUBLIC csnake::model csnake::config csnake::impact csnake::runner csnake::solver csnake::store PRIVATE csnake::fca csnake::stitcher fmt::fmt)
# What a verdict rests on.
target_sources(csnake_campaign PRIVATE basis.cc reopen.cc sweep_log.cc)
# Experiments with the tests.
target_sources(csnake_campaign PRIVATE doses.cc explorer.cc plan.cc possible.cc replay.cc shard.cc test_campaign.cc test_loop.cc test_strategy.cc)
