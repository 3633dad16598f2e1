#!/bin/bash
# Where tests run in containers: little shared memory from which nothing may be started, no TMPDIR, a checkout behind a
# symbolic link, fixtures of CTest. What is green by itself must be green here.
# `containers.sh mounts` adds the shared memory; without the right to mount it ends with 77, which ctest counts as skipped.
. "$(dirname "$0")/lib.sh"

# A folder for temporary files that is not there: compiles, with fault points.
cp -r "$here/commands/." "$work/" && cd "$work"
TMPDIR=/does/not/exist csnake-c++ main.cc sum.cc -o one 2>said || die "no TMPDIR: $(cat said)"
[[ $(csnake sites list one | sed -n 's/ sites.*//p') == 3 ]] || die "no TMPDIR: other sites; $(cat said)"

# The same fault points by each way to the checkout.
mkdir disk && ln -s disk home && cp ./*.cc ./*.h csnake.yml disk/
for way in disk home; do (cd "$work/$way" && csnake-c++ "$work/$way/main.cc" "$work/$way/sum.cc" -o "$way" && csnake sites list "$way" >"$work/$way.sites"); done
diff disk.sites home.sites || die "other sites through the link"

# A test that needs a fixture, and one that starts what it wrote into its temporary folder.
mkdir tests && cd tests
cat >user.cc <<'END'
#include <cstdlib>
#include <fstream>
#include <stdexcept>
#include <string>
int Read(const char* path) {
  int number = 0;
  if (!(std::ifstream(path) >> number)) throw std::runtime_error("no data");
  return number;
}
int main(int, char** argv) {
  const std::string script = std::string(std::getenv("TMPDIR")) + "/notify";
  std::ofstream(script) << "#!/bin/sh\nexit 0\n";
  return std::system(("chmod +x " + script + " && " + script).c_str()) != 0 || Read(argv[1]) != 7;
}
END
cat >csnake.yml <<'END'
version: 1
project: {name: user, include: ["*.cc"]}
tests: [{adapter: ctest, dir: .}]
END
csnake-c++ user.cc -o user
cat >CTestTestfile.cmake <<END
add_test(make "sh" "-c" "echo 7 > $PWD/data")
add_test(remove "rm" "$PWD/data")
add_test(use "$PWD/user" "$PWD/data")
set_tests_properties(make PROPERTIES FIXTURES_SETUP data)
set_tests_properties(remove PROPERTIES FIXTURES_CLEANUP data)
set_tests_properties(use PROPERTIES FIXTURES_REQUIRED data)
END
expect 0 "1 tests take part, 0 are left out" csnake profile -q --repeat 3
[[ ! -e data ]] || die "the fixture was not cleaned up"
[[ ${1:-} == mounts ]] || exit 0

apart=(unshare --mount)
((EUID == 0)) || apart+=(--map-root-user)
"${apart[@]}" mount -t tmpfs shm /dev/shm || { echo "SKIPPED: no right to mount, so little shared memory is not tried"; exit 77; }
for options in "noexec,size=2g" "size=64m"; do
  expect 0 "1 tests take part, 0 are left out" "${apart[@]}" sh -c "mount -t tmpfs -o $options shm /dev/shm && exec csnake profile -q --fresh --repeat 3"
done
