#include <stdio.h>

/* As generators of scanners write them: one block, and a loop for each state. */
static int scan(const char* at) {
s0:  // [!delay] state machine
  if (*at == 'A') puts(at++);
  if (*at == 'a' && at++) goto s0;
s1:  // [!delay] state machine
  if (*at == 'B') puts(at++);
  if (*at == 'b' && at++) goto s1;
s2:  // [!delay] state machine
  if (*at == 'C') puts(at++);
  if (*at == 'c' && at++) goto s2;
s3:  // [!delay] state machine
  if (*at == 'D') puts(at++);
  if (*at == 'd' && at++) goto s3;
s4:  // [!delay] state machine
  if (*at == 'E') puts(at++);
  if (*at == 'e' && at++) goto s4;
s5:  // [!delay] state machine
  if (*at == 'F') puts(at++);
  if (*at == 'f' && at++) goto s5;
s6:  // [!delay] state machine
  if (*at == 'G') puts(at++);
  if (*at == 'g' && at++) goto s6;
s7:  // [!delay] state machine
  if (*at == 'H') puts(at++);
  if (*at == 'h' && at++) goto s7;
s8:  // [!delay] state machine
  if (*at == 'I') puts(at++);
  if (*at == 'i' && at++) goto s8;
s9:  // [!delay] state machine
  if (*at == 'J') puts(at++);
  if (*at == 'j' && at++) goto s9;
s10:  // [!delay] state machine
  if (*at == 'K') puts(at++);
  if (*at == 'k' && at++) goto s10;
s11:  // [!delay] state machine
  if (*at == 'L') puts(at++);
  if (*at == 'l' && at++) goto s11;
s12:  // [!delay] state machine
  if (*at == 'M') puts(at++);
  if (*at == 'm' && at++) goto s12;
s13:  // [!delay] state machine
  if (*at == 'N') puts(at++);
  if (*at == 'n' && at++) goto s13;
s14:  // [!delay] state machine
  if (*at == 'O') puts(at++);
  if (*at == 'o' && at++) goto s14;
s15:  // [!delay] state machine
  if (*at == 'P') puts(at++);
  if (*at == 'p' && at++) goto s15;
s16:  // [!delay] state machine
  if (*at == 'Q') puts(at++);
  if (*at == 'q' && at++) goto s16;
s17:  // [!delay] state machine
  if (*at == 'R') puts(at++);
  if (*at == 'r' && at++) goto s17;
s18:  // [!delay] state machine
  if (*at == 'S') puts(at++);
  if (*at == 's' && at++) goto s18;
s19:  // [!delay] state machine
  if (*at == 'T') puts(at++);
  if (*at == 't' && at++) goto s19;
s20:  // [!delay] state machine
  if (*at == 'U') puts(at++);
  if (*at == 'u' && at++) goto s20;
s21:  // [!delay] state machine
  if (*at == 'V') puts(at++);
  if (*at == 'v' && at++) goto s21;
s22:  // [!delay] state machine
  if (*at == 'W') puts(at++);
  if (*at == 'w' && at++) goto s22;
s23:  // [!delay] state machine
  if (*at == 'X') puts(at++);
  if (*at == 'x' && at++) goto s23;
s24:  // [!delay] state machine
  if (*at == 'Y') puts(at++);
  if (*at == 'y' && at++) goto s24;
s25:  // [!delay] state machine
  if (*at == 'Z') puts(at++);
  if (*at == 'z' && at++) goto s25;
s26:  // [!delay] state machine
  if (*at == '[') puts(at++);
  if (*at == 'a' && at++) goto s26;
s27:  // [!delay] state machine
  if (*at == '#') puts(at++);
  if (*at == 'b' && at++) goto s27;
s28:  // [!delay] state machine
  if (*at == ']') puts(at++);
  if (*at == 'c' && at++) goto s28;
s29:  // [!delay] state machine
  if (*at == '^') puts(at++);
  if (*at == 'd' && at++) goto s29;
s30:  // [!delay] state machine
  if (*at == '_') puts(at++);
  if (*at == 'e' && at++) goto s30;
s31:  // [!delay] state machine
  if (*at == '`') puts(at++);
  if (*at == 'f' && at++) goto s31;
s32:  // [!delay] state machine
  if (*at == 'a') puts(at++);
  if (*at == 'g' && at++) goto s32;
  return *at;
}

/* A jump to another state is no error, although an error stands behind the last state. */
static int accept(const char* at) {
  if (*at == 'b') goto second;
first:  // [!delay] no input
  if (*at++ == 'a') goto first;
second:  // [!delay] no input
  if (*at == 'z') return 0;
  if (*at++ == 'b') goto second;
  return -1;  // [error_return] accepted -1
}

int main(void) { return printf("accepted %d\n", accept("aacbz")) < 0 || scan("AbBzz") != 'z'; }
