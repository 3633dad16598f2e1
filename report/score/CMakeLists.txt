csnake_library(score SOURCES outages.cc score.cc score_text.cc search.cc truth.cc PUBLIC csnake::model csnake::store PRIVATE csnake::report nlohmann_json::nlohmann_json fmt::fmt csnake::input)
csnake_batch(csnake_score 1)
