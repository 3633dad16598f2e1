// Campaigns with seeded contents, and what can be read of them, for the tests of damage and of whole states.
#pragma once

#include <filesystem>
#include <map>
#include <random>
#include <string>

#include "store/campaign/campaign.h"

namespace csnake::store {

// File name => bytes.
using Folder = std::map<std::string, std::string>;

Folder ReadFolder(const std::string& project_root);
// As a restored cache has it: with new inodes and times.
void WriteFolder(const std::string& project_root, const Folder& folder);

std::string Noise(std::mt19937& random, size_t size);
model::Run RunOf(const std::string& workload, int repeat);

// The origin, `count` runs with outputs and trials from number `first` on, a named record, and runs that are deleted.
void Fill(Campaign& campaign, std::mt19937& random, int first, int count);

// A text that differs when anything that Fill() writes differs. Errors: those of the campaign.
model::Result<std::string> ContentsOf(const Campaign& campaign);

// Writes runs `first` to `first + count` as releases without tally and seal did, in one opening of the database.
void FillUnsealed(const std::string& project_root, std::mt19937& random, int first, int count);

}  // namespace csnake::store
