#include "campaign/slurm/letters.h"

#include <fcntl.h>
#include <unistd.h>

#include <fstream>
#include <sstream>
#include <system_error>

#include "model/ids.h"
#include "store/replace_file.h"

namespace csnake::slurm {
namespace {

constexpr size_t kLengthBytes = 4;
constexpr size_t kIdBytes = 8;
constexpr size_t kHeadBytes = kLengthBytes + 1 + kIdBytes;
constexpr size_t kSumBytes = 8;

void Put(uint64_t number, size_t bytes, std::string& out) {
  for (size_t i = 0; i < bytes; ++i) out += static_cast<char>(number >> (8 * i));
}

uint64_t NumberIn(std::string_view bytes) {
  uint64_t number = 0;
  for (size_t i = 0; i < bytes.size(); ++i) number |= uint64_t{static_cast<unsigned char>(bytes[i])} << (8 * i);
  return number;
}

}  // namespace

std::string Encode(std::span<const Letter> letters) {
  std::string bytes;
  for (const Letter& letter : letters) {
    const size_t begin = bytes.size();
    Put(letter.body.size(), kLengthBytes, bytes);
    bytes += static_cast<char>(letter.kind);
    Put(letter.id, kIdBytes, bytes);
    bytes += letter.body;
    Put(model::Hash(std::string_view(bytes).substr(begin)), kSumBytes, bytes);
  }
  return bytes;
}

std::vector<Letter> TakeLetters(std::string_view& bytes) {
  std::vector<Letter> letters;
  while (bytes.size() >= kHeadBytes) {
    const size_t end = kHeadBytes + NumberIn(bytes.substr(0, kLengthBytes));
    if (bytes.size() < end + kSumBytes || NumberIn(bytes.substr(end, kSumBytes)) != model::Hash(bytes.substr(0, end)))
      break;
    letters.push_back({static_cast<Letter::Kind>(bytes[kLengthBytes]),
                       NumberIn(bytes.substr(kLengthBytes + 1, kIdBytes)),
                       std::string(bytes.substr(kHeadBytes, end - kHeadBytes))});
    bytes.remove_prefix(end + kSumBytes);
  }
  return letters;
}

model::Result<void> Append(const std::string& path, std::span<const Letter> letters) {
  const int file = open(path.c_str(), O_WRONLY | O_APPEND | O_CLOEXEC);
  std::error_code error = file < 0 ? store::LastError() : store::WriteAll(file, Encode(letters));
  if (file >= 0 && close(file) != 0 && !error) error = store::LastError();  // NFS tells of a full disk only here.
  if (error) return model::Fail(model::Code::kUnavailable, "cannot write " + path + ": " + error.message());
  return {};
}

model::Result<std::vector<Letter>> LetterReader::Read() {
  std::ifstream file(path_, std::ios::binary);
  if (!file)
    return model::Fail(model::Code::kUnavailable, "cannot read " + path_ + ": " + store::LastError().message());
  std::ostringstream rest;
  rest << file.seekg(read_to_).rdbuf();
  std::string_view bytes = rest.view();
  std::vector<Letter> letters = TakeLetters(bytes);
  read_to_ += std::ssize(rest.view()) - std::ssize(bytes);
  return letters;
}

}  // namespace csnake::slurm
