// campaign/setup/init/recipes.h — for `init --from`: the examples that are a whole soak of a packaged server.
//
// A recipe is a folder of share/csnake/recipes with a file `needs`. Each line of that has a package, and a program or a
// path that shows it to be installed.
#pragma once

#include <map>
#include <string>

#include "model/status.h"

namespace csnake::setup {

struct Recipe {
  std::map<std::string, std::string> files;  // The text of each, by its name.
  std::string installs;                      // A line for each command that installs missing packages.
};

// Errors: kInvalidArgument  there is no such recipe; kUnavailable  the installation lacks the recipes or one of their files.
model::Result<Recipe> ReadRecipe(const std::string& name);

}  // namespace csnake::setup
