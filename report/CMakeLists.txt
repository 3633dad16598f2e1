find_package(nlohmann_json REQUIRED)
find_package(pugixml REQUIRED)
csnake_library(report SOURCES account.cc condition.cc drawing.cc formats.cc graph.cc html.cc fold.cc json.cc json_parts.cc junit.cc markdown.cc outage.cc sarif.cc story.cc
                              levels.cc log_text.cc subject.cc tested.cc timeline.cc trace.cc trials.cc verdict.cc verdict_json.cc
                              internal/article.cc internal/characters.cc internal/draw_course.cc internal/draw_levels.cc internal/draw_steps.cc internal/markup.cc
                              internal/markdown_text.cc internal/outage_phrase.cc internal/page_style.cc internal/phrase.cc
                              internal/vulnerability_phrase.cc
               PUBLIC csnake::model csnake::disturb PRIVATE nlohmann_json::nlohmann_json fmt::fmt pugixml::pugixml)
target_compile_definitions(csnake_report PRIVATE CSNAKE_VERSION="${PROJECT_VERSION}")
target_sources(csnake_report PRIVATE brief.cc evidence.cc load_figures.cc margins.cc matrix.cc production.cc survival.cc survival_json.cc sustaining_loop.cc
               internal/activity_phrase.cc)
csnake_batch(csnake_report 5 json_parts.cc matrix.cc survival.cc survival_json.cc sustaining_loop.cc trace.cc trials.cc account.cc)
