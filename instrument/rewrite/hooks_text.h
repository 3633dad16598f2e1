// instrument/rewrite/hooks_text.h — instrument/hooks/hooks.h, preprocessed for each language by the build: the text in front of every
// rewritten unit.
#pragma once

#include <string_view>

namespace csnake::instrument {

extern const std::string_view kHooksC;
extern const std::string_view kHooksCxx;  // C++11 and later.
extern const std::string_view kHooksCxx98;

extern const std::string_view kGccHooksC;
extern const std::string_view kGccHooksCxx;
extern const std::string_view kGccHooksCxx98;

}  // namespace csnake::instrument
