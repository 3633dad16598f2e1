// store/campaign/internal/keys.h — the keys of the database, and the beginnings that keys of one kind share. Private to store/.
#pragma once

#include <string_view>

namespace csnake::store {

inline constexpr std::string_view kMetaKey = "m/meta";
inline constexpr std::string_view kCatalogueKey = "m/catalogue";
inline constexpr std::string_view kWorkloadsKey = "m/workloads";
inline constexpr std::string_view kRuns = "r/";
inline constexpr std::string_view kOutputs = "o/";
inline constexpr std::string_view kTrials = "t/";
inline constexpr std::string_view kTrialRecords = "u/";  // Followed by the key of the trial.
inline constexpr std::string_view kRecords = "n/";
// It lies behind the range that ForgetAll() deletes.
inline constexpr std::string_view kTallyKey = "~tally";

}  // namespace csnake::store
