// runner/system/server_folder.h — the user of a server, and the files that csnake.yml puts into its {dir}.
#pragma once

#include <map>
#include <string>

#include "config/config.h"
#include "model/status.h"
#include "runner/process/process.h"

namespace csnake::runner {

struct Account {
  User user = {};
  std::map<std::string, std::string> variables = {};  // HOME and its kin.
};

// It is that of csnake, unless csnake is root and the server has a `user`.
// Errors: kUnavailable  this machine has no such user.
model::Result<Account> AccountOf(const config::Server& server);

// Lets `user` reach the folder, and own it. Errors: kUnavailable.
model::Result<void> GiveFolder(const std::string& folder, const User& user);

// `name` is relative to `folder`. A file that is there is replaced. Errors: kUnavailable.
model::Result<void> WriteInFolder(const std::string& folder, const std::string& name, const std::string& text,
                                  const User& user, bool executable);

}  // namespace csnake::runner
