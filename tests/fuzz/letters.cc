#include "campaign/slurm/letters.h"

#include <string>
#include <vector>

#include "require.h"
#include "targets.h"

namespace csnake::fuzz {

void Letters(std::string_view bytes) {
  std::string_view rest = bytes;
  const std::vector<slurm::Letter> taken = slurm::TakeLetters(rest);
  Require(slurm::Encode(taken) + std::string(rest) == bytes, "letters and the rest are all of the bytes");
  const std::vector<slurm::Letter> sent = {{slurm::Letter::Kind::kWork, bytes.size(), std::string(bytes)}};
  const std::string file = slurm::Encode(sent) + std::string(bytes);
  rest = file;
  Require(slurm::TakeLetters(rest).at(0) == sent.front(), "a letter arrives whatever follows it");
}

}  // namespace csnake::fuzz
