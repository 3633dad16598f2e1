// model/findings/outcomes.h — what the experiments of a campaign showed: the table by which further ones are chosen.
//
//   (workload, cause, dose) => not tried: no row | an effect => not shown: not in the row | inconclusive | shown
//
// Inconclusive effects tell what to repeat, and what may still follow. Structural edges are not: no
// experiment showed them.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "model/findings/cycle.h"

namespace csnake::model {

enum class Conclusion : uint8_t { kInconclusive, kShown };  // The better one last.

using Effects = std::map<Fault, Conclusion>;

// Cost of a question: logarithmic.
class Outcomes {
 public:
  void AddTried(const Experiment& experiment) { rows_[experiment]; }
  void Add(const Edge& edge, Conclusion conclusion = Conclusion::kShown);  // Once for each experiment and effect.

  const std::map<Experiment, Effects>& rows() const { return rows_; }
  const Effects& Of(const Experiment& experiment) const;  // None: it was not tried, or showed nothing.
  // Over all tests and doses: the best conclusion for each effect of the fault.
  const Effects& EffectsOf(const Fault& cause) const;
  // By effect: how many experiments of a test have it, or may have it.
  const std::map<Fault, int>& In(const std::string& workload) const;

 private:
  std::map<Experiment, Effects> rows_;
  std::map<Fault, Effects> by_cause_;
  std::map<std::string, std::map<Fault, int>> by_workload_;
};

}  // namespace csnake::model
