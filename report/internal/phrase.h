// report/internal/phrase.h — sentences in which `backquotes` mark what is code, for formats that show it as such.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "model/code/site.h"
#include "model/findings/cycle.h"

namespace csnake::report {

// What users wrote, as a part of a phrase: it is on one line, and marks no code.
std::string Words(std::string_view text);
// Source text or a name between backquotes, on one line of at most `columns`. It cannot end them.
std::string Code(std::string_view text, size_t columns = 60);
// Without the backquotes.
std::string ToPlain(std::string_view phrase);
// For the beginning of a sentence. A phrase that begins with code stays as it is.
std::string Capital(std::string text);

// "fsync" of "fsync(fd)" and "::fsync(fd)". Empty when the text is no call.
std::string CalledIn(std::string_view text);

// A fault in parts. `does` is a phrase, the others are names.
struct Step {
  std::string who;  // "NameNode::ApplyReport"
  std::string
      does;  // "is slow", "waits for a slow `fsync`", "throws `RpcError`", "`recv` fails", "finds `IsStale()` true"
  std::string place;  // "src/name_node.cc:168"
};
Step StepOf(const model::Catalogue& catalogue, const model::Fault& fault);
// Of what goes on in an outage, where a loop is not slow but "has more to do".
Step PersistingStepOf(const model::Catalogue& catalogue, const model::Fault& fault);

// "`NameNode::ApplyReport` is slow".
std::string HappeningOf(const model::Catalogue& catalogue, const model::Fault& fault);
// What an edge leads to: the same, but a loop that grew "has more to do".
std::string EffectOf(const model::Catalogue& catalogue, const model::Edge& edge);

// What happens around the cycle, from its first fault on. Where no error is a hop, the first that had to
// happen on the way stands between.
std::vector<std::string> StepsOf(const model::Catalogue& catalogue, const model::Findings& findings,
                                 const model::Cycle& cycle);
// The same as a sentence.
std::string SentenceOf(const model::Catalogue& catalogue, const model::Findings& findings, const model::Cycle& cycle);

// The last two names of a function, without template arguments. A lambda goes by the function that it is in.
std::string NameWithClass(std::string_view function);

}  // namespace csnake::report
