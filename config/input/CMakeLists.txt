find_package(nlohmann_json REQUIRED)
find_package(yaml-cpp REQUIRED)
csnake_library(input SOURCES fields.cc json.cc node.cc text.cc yaml.cc internal/causes.cc internal/tree.cc
               PUBLIC csnake::model PRIVATE nlohmann_json::nlohmann_json yaml-cpp)
csnake_batch(csnake_input 3)
