find_package(nlohmann_json REQUIRED)
find_package(fmt REQUIRED)
csnake_library(score SOURCES outages.cc score.cc score_text.cc truth.cc PUBLIC csnake::model PRIVATE nlohmann_json::nlohmann_json fmt::fmt csnake::input)
