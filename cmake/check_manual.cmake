# check_manual.cmake — fails when the manual has more than 20,500 words, or its page of limits more than 25 entries.
#
#   cmake -DROOT=<tree> -P check_manual.cmake
#
# Why: a new user should be able to read the manual in an hour. The manual is README.md and docs/*.md without the generated
# reference, and its words are counted as by `wc -w`. An entry is an item of a list or a row in the body of a table.
cmake_minimum_required(VERSION 4.4)
set(words_max 20500)
set(limits_max 25)

# Sets `result` to the number of matches of `pattern` in a file, whose first line also follows a line break.
function(count_in file pattern result)
  file(READ ${file} text)
  string(REGEX REPLACE "[][;\\]" "_" text "\n${text}") # A list cannot hold these.
  string(REGEX MATCHALL "${pattern}" matches "${text}")
  list(LENGTH matches count)
  set(${result} ${count} PARENT_SCOPE)
endfunction()

file(GLOB pages ${ROOT}/docs/*.md)
list(REMOVE_ITEM pages ${ROOT}/docs/reference.md)
set(words 0)
foreach(page IN LISTS pages ITEMS ${ROOT}/README.md)
  count_in(${page} "[^ \t\n]+" count)
  math(EXPR words "${words} + ${count}")
endforeach()

count_in(${ROOT}/docs/limits.md "\n *([0-9]+[.]|[-*|]) " items_and_rows)
count_in(${ROOT}/docs/limits.md "\n[|]-" table_heads)
math(EXPR limits "${items_and_rows} - ${table_heads}")

set(violations "")
if(words GREATER words_max)
  string(APPEND violations "The manual has ${words} words, more than ${words_max}.\n")
endif()
if(limits GREATER limits_max)
  string(APPEND violations "docs/limits.md has ${limits} entries, more than ${limits_max}.\n")
endif()
if(violations)
  message(NOTICE "${violations}")
  message(FATAL_ERROR "Leave out what the reference or a message says, and move details for developers beside the code.")
endif()
message(STATUS "manual: ${words} words and ${limits} limits")
