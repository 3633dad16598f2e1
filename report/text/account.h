// report/text/account.h — a confirmed outage in sentences, which the terminal, the reports and the explorer lay out.
//
//   model::Confirmation => its condition, the line to repair, what happens, what shows that
//
// Every text is a phrase on one line, in which `backquotes` mark code. None says more than the trials showed: only a
// ablation names a cause, and recorded calls only follow each other. Pure.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "model/code/site.h"
#include "model/trials/soak.h"

namespace csnake::report {

struct FaultInWords {
  model::Fault fault;
  std::string words;
};

struct Account {
  // "The time-out at src/producer.cc:112 keeps the outage going: `now > deadline` is true in `Producer::Expire`".
  // Without a line or an amplifier: "The system does not recover from a stall of 2.0 s in `Broker::Append`".
  std::string title = {};
  // The same without line numbers and lengths, which would make a committed file change with each campaign.
  std::string lasting_title = {};
  // For lists: the title, or "If `Broker::Append` takes 1.6 ms an iteration (today 4 µs), the time-out at ...".
  std::string headline = {};
  // Of a conditional outage: what happened as configured, what happens under the condition, and below which level the
  // system heals. Otherwise empty.
  std::string condition = {};
  std::string healing = {};  // Of a confirmed outage whose rate was varied: below which rate the system heals.
  std::string symptom = {};  // "After a stall of 2.0 s in `Broker::Append`, health stays at 0 (500 before)."
  std::string cause = {};    // What the ablations showed, or why they name no line; then the amplifier.
  // From the line to repair to the extra work. Without such a line it names what persists, and blames nothing.
  std::string round = {};
  std::string systems = {};        // How many stayed down with the trigger and without it.
  std::string tipping_point = {};  // Empty for a trigger without a length.
  std::vector<FaultInWords> also_necessary = {};
  std::vector<FaultInWords> failures = {};
  std::vector<FaultInWords> work = {};
  std::vector<std::string> other_triggers = {};
  std::vector<std::string> other_conditions = {};  // "`Log::Flush` (src/log.cc:80) 3 ms slower"
  std::string brief = {};                          // With a diagnosis: the sentences of brief.h. Otherwise empty.

  std::string Paragraph() const;  // The brief, or else symptom, cause and round; then healing.
  std::string Whole() const;      // Condition, title and paragraph. A brief comes first, and needs no title.
};

Account AccountOf(const model::Catalogue& catalogue, const model::Confirmation& outage);
std::string TitleOf(const model::Catalogue& catalogue, const model::Confirmation& outage);  // Account::title.

// "After a stall of 2.0 s in `Broker::Append` (src/broker.cc:40), soak writers does not come back (3 of 3 trials): ...".
std::string WordsOf(const model::Catalogue& catalogue, const model::Damage& damage);
// "Permanent failure after the event `crash a`".
std::string TitleOf(const model::Catalogue& catalogue, const model::Damage& damage);

// What a picture of the outage shows: the line to repair and the main work; without such a line, all that persists.
std::vector<model::Fault> LeadingFaults(const model::Confirmation& outage);
// The course with the health and at most `most` rates, all of them of those faults, on the system's clocks.
model::Course LeadingCourse(const model::Confirmation& outage, size_t most);

// "`m2` is stuck: it runs, but does not become ready." The arguments are as in model::Trial. Empty: they name no server.
std::string StuckServer(const model::Catalogue& catalogue, const std::string& unready,
                        const std::vector<model::Fault>& stopped);

}  // namespace csnake::report
