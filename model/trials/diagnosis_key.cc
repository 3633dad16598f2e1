#include "model/trials/diagnosis_key.h"

#include <algorithm>
#include <cctype>
#include <ranges>
#include <string_view>
#include <utility>
#include <vector>

#include "model/ids.h"
#include "model/runs/activity.h"
#include "model/trials/cause.h"
#include "model/trials/equal_nodes.h"

namespace csnake::model {
namespace {

std::string FirstOfEqual(const Catalogue& catalogue, const std::string& node) {
  const Fault first = InFirstNode(catalogue, FaultOf(Activity::kConnect, node));
  const std::string_view name = OwnerOf(catalogue, first.site).name;
  return name.empty() ? node : std::string(name);
}

StepKey StepKeyOf(const Catalogue& catalogue, const Step& step) {
  return {step.kind, FirstOfEqual(catalogue, step.node), FirstOfEqual(catalogue, step.peer), step.text};
}

RemedyKey RemedyKeyOf(const Catalogue& catalogue, const Remedy& remedy) {
  return {remedy.kind, FirstOfEqual(catalogue, remedy.node), FirstOfEqual(catalogue, remedy.peer)};
}

// In lower case. Words with a number are left out: ids, addresses and the names of equal nodes differ between instances.
std::vector<std::string> WordsWithoutNumbers(const std::string& text) {
  constexpr unsigned char kFirstBeyondAscii = 0x80;
  const auto is_in_word = [](char letter) {
    const auto c = static_cast<unsigned char>(letter);
    return c >= kFirstBeyondAscii || c == '#' || std::isalnum(c) != 0;
  };
  std::vector<std::string> words;
  for (const auto chunk : text | std::views::chunk_by([&](char a, char b) { return is_in_word(a) && is_in_word(b); })) {
    std::string word(chunk.begin(), chunk.end());
    if (!is_in_word(word.front()) || word.find_first_of("#0123456789") != std::string::npos) continue;
    for (char& c : word)
      if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    words.push_back(std::move(word));
  }
  return words;
}

bool HaveSameWords(const std::string& one, const std::string& other) {
  return WordsWithoutNumbers(one) == WordsWithoutNumbers(other);
}

// At least half of the words of the shorter line are in the other.
bool MayBeReworded(const std::string& before, const std::string& now) {
  const auto old = std::ranges::to<std::set>(WordsWithoutNumbers(before));
  const auto fresh = std::ranges::to<std::set>(WordsWithoutNumbers(now));
  const auto common = std::ranges::count_if(old, [&](const std::string& word) { return fresh.contains(word); });
  return common > 0 && 2 * common >= std::min(std::ssize(old), std::ssize(fresh));
}

bool HasOwnWords(const StepKey& step) { return step.kind == StepKind::kLog || step.kind == StepKind::kError; }
bool IsTraffic(const StepKey& step) { return step.kind == StepKind::kSend || step.kind == StepKind::kReceive; }
bool IsSilentExit(const DiagnosisKey& key) { return key.fails.kind == StepKind::kExit && key.last_line.empty(); }

// How well a step is found again, from worst to best.
enum class Trace : uint8_t { kAbsent, kInOtherNode, kChanged, kExact };

Trace TraceOf(const StepKey& step, const StepKey& found, bool may_be_reworded) {
  if (step.kind != found.kind) return Trace::kAbsent;
  const bool is_exact = HaveSameWords(step.text, found.text);
  // One flaw in memory ends a process with one signal or another.
  const bool is_changed = step.kind == StepKind::kExit ||
                          (may_be_reworded && step.kind == StepKind::kLog && MayBeReworded(step.text, found.text));
  if (!is_exact && !is_changed) return Trace::kAbsent;
  if (step.node == found.node && (step.peer == found.peer || step.peer.empty() || found.peer.empty()))
    return is_exact ? Trace::kExact : Trace::kChanged;
  // Servers that are not equal may exchange their roles too, and a server may get another name.
  const bool is_exchanged = step.node == found.peer && step.peer == found.node;
  return HasOwnWords(step) || is_exchanged ? Trace::kInOtherNode : Trace::kAbsent;
}

// Which step of one round counts as the failing one may differ from one measurement to the next.
Trace TraceIn(const DiagnosisKey& key, const StepKey& step, bool may_be_reworded) {
  Trace best = TraceOf(step, key.fails, may_be_reworded);
  for (const StepKey& found : key.round) best = std::max(best, TraceOf(step, found, may_be_reworded));
  return best;
}

bool TreatsLoad(const RemedyKey& remedy) {
  return remedy.kind == RemedyKind::kPauseLoad || remedy.kind == RemedyKind::kRestartLoad ||
         remedy.kind == RemedyKind::kStopLoad;
}

// One cure was tried on the other outage, in vain. A remedy that was refused or not reached proves nothing, and timing
// decides which way of relieving an overloaded system is enough.
bool HaveOtherCures(const DiagnosisKey& one, const DiagnosisKey& other) {
  return one.cure && other.cure && !(TreatsLoad(*one.cure) && TreatsLoad(*other.cure)) &&
         (one.in_vain.contains(*other.cure) || other.in_vain.contains(*one.cure));
}

// Whether `one` is found in `other` well enough to overrule their signs. Almost every round opens and closes connections,
// so such a step has to be the failing one of both.
bool IsShownBy(const DiagnosisKey& one, const DiagnosisKey& other) {
  const Trace trace =
      HasOwnWords(one.fails) ? TraceIn(other, one.fails, false) : TraceOf(one.fails, other.fails, false);
  return trace == Trace::kExact && one.cure == other.cure && !IsSilentExit(one) &&
         (one.fails.kind != StepKind::kExit || HaveSameWords(one.last_line, other.last_line));
}

Kinship KinshipBy(Trace trace, const DiagnosisKey& one, const DiagnosisKey& other) {
  // What a node last sent or received before it began to wait depends on the moment of the trigger.
  if (trace == Trace::kAbsent)
    return IsTraffic(one.fails) || IsTraffic(other.fails) ? Kinship::kUnknown : Kinship::kOther;
  return trace > Trace::kInOtherNode && HaveOtherCures(one, other) ? Kinship::kOther : Kinship::kUnknown;
}

}  // namespace

std::optional<DiagnosisKey> KeyOf(const Catalogue& catalogue, const std::shared_ptr<const Diagnosis>& diagnosis) {
  const Step* fails = diagnosis && diagnosis->is_complete ? diagnosis->FailingStep() : nullptr;
  if (fails == nullptr) return std::nullopt;
  DiagnosisKey key{.fails = StepKeyOf(catalogue, *fails)};
  for (const Step& step : diagnosis->failing) {
    key.round.insert(StepKeyOf(catalogue, step));
    if (fails->kind == StepKind::kExit && &step < fails && step.kind == StepKind::kLog && step.node == fails->node)
      key.last_line = step.text;
  }
  const Remedy* cure = diagnosis->Cure();
  if (cure == nullptr) return key;
  key.cure = RemedyKeyOf(catalogue, *cure);
  for (const Remedy& remedy : diagnosis->remedies)
    if (remedy.of > 0) key.in_vain.insert(RemedyKeyOf(catalogue, remedy));
  for (const Remedy& remedy : diagnosis->remedies)
    if (remedy.recovered > 0) key.in_vain.erase(RemedyKeyOf(catalogue, remedy));
  return key;
}

Kinship KinshipInOneBuild(const DiagnosisKey& one, const DiagnosisKey& other) {
  if (IsShownBy(one, other) || IsShownBy(other, one)) return Kinship::kSame;
  return KinshipBy(std::max(TraceIn(other, one.fails, false), TraceIn(one, other.fails, false)), one, other);
}

Kinship KinshipAcrossBuilds(const DiagnosisKey& before, const DiagnosisKey& now) {
  return IsShownBy(before, now) ? Kinship::kSame : KinshipBy(TraceIn(now, before.fails, true), before, now);
}

std::string FingerprintOfKey(const DiagnosisKey& key, const std::string& soak, const std::string& otherwise) {
  uint64_t hash = Hash("csnake-diagnosis-1");
  const auto add = [&](std::string_view part) { hash = HashMix(Hash(part, hash), part.size()); };
  add(IsSilentExit(key) ? otherwise : soak);
  add(ToName(key.fails.kind));
  add(key.fails.node);
  add(key.fails.peer);
  std::ranges::for_each(WordsWithoutNumbers(key.fails.text + ' ' + key.last_line), add);
  if (!key.cure) return ToHex(hash);
  add(ToName(key.cure->kind));
  add(key.cure->node);
  add(key.cure->peer);
  return ToHex(hash);
}

std::string FingerprintOfDiagnosis(const Catalogue& catalogue, const Confirmation& outage) {
  const std::optional<DiagnosisKey> key = KeyOf(catalogue, outage.diagnosis);
  if (!key || CauseOf(outage)) return "";
  // A committed file matches an outage without a diagnosis by its signs, so one without signs cannot change its name.
  const std::string signs = FingerprintOfVariant(catalogue, outage);
  return signs.empty() ? "" : FingerprintOfKey(*key, outage.setup.name, signs);
}

}  // namespace csnake::model
