#include "store/campaign/trial_key.h"

#include <utility>

#include "store/campaign/internal/key_bytes.h"

namespace csnake::store {
namespace {

constexpr char kInOneProcess = '\xff';  // A cost that begins with this byte would last for centuries.
constexpr char kScale = '\3';           // The trigger behind a condition begins with 0 or 1.
constexpr char kHeld = '\4';            // It comes before the condition.

// Ends with two bytes that come before whatever a longer text has there: NUL within a text is followed by 255.
void PutText(std::string& out, const std::string& text) {
  for (const char c : text) {
    out += c;
    if (c == '\0') out += '\xff';
  }
  out += std::string(2, '\0');
}

void PutHeld(std::string& out, const model::HeldTest& held) {
  PutText(out += kHeld, held.test);
  PutBig(out, held.loop.value, 8);
  PutSigned(out, held.iterations);
  out += held.has_own_network ? '\1' : '\0';
  out += held.limit ? '\1' : '\0';
  if (!held.limit) return;
  PutFault(out, held.limit->check);
  PutBig(out, held.limit->comparison, 8);
  PutSigned(out, held.limit->usual_headroom);
  PutSigned(out, held.limit->headroom);
}

// A soak as configured has no bytes for it.
void PutCondition(std::string& out, const model::Condition& condition) {
  if (condition.IsNone()) return;
  out += '\2';
  PutSigned(out, condition.rate);
  out += condition.slowed ? '\1' : '\0';
  if (condition.slowed) PutFault(out, *condition.slowed);
  if (!condition.slowed_in.empty()) PutText(out += kInOneProcess, condition.slowed_in);
  PutSigned(out, condition.cost_ns);
  PutSigned(out, 1);  // Unused.
  PutSigned(out, condition.recovery_ns);
  for (const auto& [name, value] : condition.scales) {
    PutText(out += kScale, name);
    PutSigned(out, value);
  }
}

class KeyReader {
 public:
  explicit KeyReader(std::string_view bytes) : rest_(bytes) {}

  char Byte() {
    if (rest_.empty()) return '\0';
    const char byte = rest_.front();
    rest_.remove_prefix(1);
    return byte;
  }
  uint64_t Big(int bytes) {
    uint64_t value = 0;
    for (int i = 0; i < bytes; ++i) value = value << 8 | static_cast<unsigned char>(Byte());
    return value;
  }
  int64_t Signed() { return static_cast<int64_t>(Big(8) ^ (uint64_t{1} << 63)); }
  std::string Text() {
    std::string text;
    while (!rest_.empty()) {
      const char c = Byte();
      if (c == '\0' && Byte() == '\0') break;
      text += c;
    }
    return text;
  }
  model::Fault Fault() { return {{Big(8)}, static_cast<model::Kind>(Byte()), static_cast<uint8_t>(Byte())}; }
  model::Condition Condition() {
    model::Condition condition{.rate = Signed()};
    if (Byte() != '\0') condition.slowed = Fault();
    if (rest_.starts_with(kInOneProcess)) {
      Byte();
      condition.slowed_in = Text();
    }
    condition.cost_ns = Signed();
    Signed();  // Unused.
    condition.recovery_ns = Signed();
    while (rest_.starts_with(kScale)) {
      Byte();
      std::string name = Text();
      condition.scales.emplace(std::move(name), Signed());
    }
    return condition;
  }
  model::HeldTest Held() {
    model::HeldTest held{Text(), {Big(8)}, Signed(), Byte() != '\0'};
    if (Byte() != '\0') held.limit = model::LoweredLimit{Fault(), Big(8), Signed(), Signed()};
    return held;
  }
  bool AtEnd() const { return rest_.empty(); }

 private:
  std::string_view rest_;
};

}  // namespace

TrialKey KeyOf(const model::Trial& trial) {
  return {trial.setup, trial.trigger, trial.repeat, trial.role, trial.knocked_out};
}

std::string EncodeKey(const TrialKey& key) {
  std::string out;
  PutText(out, key.setup.name);
  for (const auto& [name, value] : key.setup.settings) {
    out += '\1';  // Another one; 0: no more.
    PutText(out, name);
    PutText(out, value);
  }
  out += '\0';
  if (key.setup.held) PutHeld(out, *key.setup.held);
  PutCondition(out, key.setup.condition);
  out += key.trigger.fault ? '\1' : '\0';
  if (key.trigger.fault) PutFault(out, *key.trigger.fault);
  PutText(out, key.trigger.event);
  PutText(out, key.trigger.program);
  PutSigned(out, key.trigger.instance);
  PutSigned(out, key.trigger.length_ns);
  out += '\0';  // Unused.
  PutSigned(out, key.repeat);
  out += static_cast<char>(key.role);
  for (const model::Fault& fault : key.knocked_out) PutFault(out, fault);
  return out;
}

TrialKey DecodeTrialKey(std::string_view bytes) {
  KeyReader reader(bytes);
  TrialKey key;
  key.setup.name = reader.Text();
  while (reader.Byte() != '\0') {
    std::string name = reader.Text();
    key.setup.settings.emplace(std::move(name), reader.Text());
  }
  char mark = reader.Byte();
  if (mark == kHeld) {
    key.setup.held = reader.Held();
    mark = reader.Byte();
  }
  if (mark == '\2') {
    key.setup.condition = reader.Condition();
    mark = reader.Byte();
  }
  if (mark != '\0') key.trigger.fault = reader.Fault();
  key.trigger.event = reader.Text();
  key.trigger.program = reader.Text();
  key.trigger.instance = static_cast<int>(reader.Signed());
  key.trigger.length_ns = reader.Signed();
  reader.Byte();  // Unused.
  key.repeat = static_cast<int>(reader.Signed());
  if (!reader.AtEnd()) key.role = static_cast<model::TrialRole>(reader.Byte());
  while (!reader.AtEnd()) key.knocked_out.push_back(reader.Fault());
  return key;
}

std::string Describe(const TrialKey& key) {
  std::string settings;
  for (const auto& [name, value] : key.setup.settings)
    settings += (settings.empty() ? " (" : ", ") + name + "=" + value;
  std::string text = "soak " + key.setup.name + (key.setup.held ? " " + key.setup.held->test : "") + settings +
                     (settings.empty() ? ", " : "), ");
  if (!key.setup.condition.IsNone()) text += "under a condition, ";
  const model::Trigger& trigger = key.trigger;
  if (trigger.fault)
    text += std::string(ToName(trigger.fault->kind)) + " " + model::ToHex(trigger.fault->site.value);
  else
    text += trigger.event.empty() ? "no trigger" : trigger.event;
  if (trigger.length_ns != 0) text += " for " + std::to_string(trigger.length_ns / 1'000'000) + " ms";
  text += ", " + std::string(ToName(key.role));
  return text + ", repeat " + std::to_string(key.repeat);
}

}  // namespace csnake::store
