# Lets check_manual.cmake look at a manual that is one word and one limit too long. It is written into ROOT, because
# it is too large to commit.
string(REPEAT "- limit\n" 12 items)
string(REPEAT "1. limit\n" 12 numbered_items)
file(WRITE ${ROOT}/docs/limits.md "${items}${numbered_items}\n| head |\n|---|\n| limit |\n| limit |\n") # 58 words.
string(REPEAT "[a; b\\ " 10221 words)
file(WRITE ${ROOT}/docs/long.md "${words}")
file(WRITE ${ROOT}/README.md "word\n")
file(WRITE ${ROOT}/docs/reference.md "These words do not count.\n")
include(${CMAKE_CURRENT_LIST_DIR}/../../cmake/check_manual.cmake)
