version: 1
project: {name: stuck-join, include: ["*.c", "*.h"]}
programs: [leader, replica]
tests:
  - {adapter: command, name: join, run: [./test_join.sh]}
