// tests/fuzz/targets.h — everything that reads bytes, each as a function that must neither crash nor leak nor hang.
//
// To add one: its function here and in targets.cc, its name in CMakeLists.txt.
#pragma once

#include <string_view>

namespace csnake::fuzz {

void Spool(std::string_view bytes);      // store::ReadSpools; the bytes are laid over a sound spool.
void Program(std::string_view bytes);    // store::ReadBinaryCatalogue
void Catalogue(std::string_view bytes);  // model::DecodeCatalogue; what it accepts is encoded and decoded to the same.
void Formula(std::string_view bytes);    // model::ParseFormula, likewise.
void Run(std::string_view bytes);        // store::DecodeRun
void Seal(std::string_view bytes);       // store::DecodeSeal and DecodeTally, also behind a checksum that fits.
void Config(std::string_view bytes);     // config::Load
void Listing(std::string_view bytes);    // What test programs print of their tests.
void Cgroups(std::string_view bytes);    // config::ProcessorsOf; the bytes are each file in turn.
void Target(std::string_view bytes);     // explorer::ParseTarget, and the cookies of a request.
// explorer::Server: what comes over a socket, from the request line to the body.
void Request(std::string_view bytes);
// explorer::TriageFile::Change, as a whole and as the reason of a decision, which is read as it was written.
void Triage(std::string_view bytes);
// In files.cc. input::ReadYaml and ReadJson: a tree within the limits, or a message that names the file.
void Input(std::string_view bytes);
// The baseline, a guard and the triage file: what is read can be written, and then reads the same.
void GateFiles(std::string_view bytes);
// The readers of Bazel's files, and of the inclusions of a source.
void ProjectText(std::string_view bytes);
// In sources.cc. The two halves are two texts of a source, which are compared and followed by their names.
void Source(std::string_view bytes);
void BuildRecord(std::string_view bytes);  // model::DecodeBuildRecord, also behind a checksum that fits.
// In health.cc. The first line is a pattern, and the rest what a load prints: a rate is finite and not negative.
void Health(std::string_view bytes);
void Metrics(std::string_view bytes);  // The same for a page of Prometheus metrics.
// In letters.cc. What csnake and a Slurm task write to each other.
void Letters(std::string_view bytes);
// In go_names.cc. The table of functions in a Go program.
void GoNames(std::string_view bytes);
// In preprocessed.cc. What the compiler wrappers read: line markers, GCC's text and messages.
void Preprocessed(std::string_view bytes);

}  // namespace csnake::fuzz
