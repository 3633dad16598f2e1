find_package(Boost REQUIRED)  # Headers alone.
find_package(nlohmann_json REQUIRED)
find_package(pugixml REQUIRED)
csnake_library(report SOURCES text/account.cc text/condition.cc formats/drawing.cc formats/formats.cc formats/graph.cc formats/html.cc text/fold.cc formats/json.cc formats/json_parts.cc formats/junit.cc formats/markdown.cc text/outage.cc formats/sarif.cc text/story.cc
                              text/levels.cc text/log_text.cc text/subject.cc text/tested.cc text/timeline.cc formats/trace.cc text/trials.cc text/verdict.cc formats/verdict_json.cc
                              internal/article.cc internal/characters.cc internal/draw_course.cc internal/draw_levels.cc internal/draw_steps.cc internal/markup.cc
                              internal/markdown_text.cc internal/outage_phrase.cc internal/page_style.cc internal/phrase.cc
                              internal/vulnerability_phrase.cc
               PUBLIC csnake::model csnake::disturb csnake::gate PRIVATE Boost::headers nlohmann_json::nlohmann_json fmt::fmt pugixml::pugixml)
target_compile_definitions(csnake_report PRIVATE CSNAKE_VERSION="${PROJECT_VERSION}")
target_sources(csnake_report PRIVATE text/brief.cc text/evidence.cc text/judgement.cc text/load_figures.cc text/headroom.cc text/matrix.cc text/production.cc text/survival.cc formats/survival_json.cc text/sustaining_loop.cc
               internal/activity_phrase.cc)
target_sources(csnake_report PRIVATE formats/diagnosis_json.cc internal/diagnosis_page.cc internal/diagnosis_phrase.cc text/diagnosis.cc text/remedies.cc text/retry.cc)
csnake_batch(csnake_report 5 text/judgement.cc internal/draw_levels.cc formats/json_parts.cc text/matrix.cc text/survival.cc formats/survival_json.cc text/sustaining_loop.cc formats/trace.cc text/trials.cc text/account.cc)
add_subdirectory(bundle)
add_subdirectory(explorer)
add_subdirectory(score)
