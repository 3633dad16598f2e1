/* instrument/hooks/filter.c — runs a seccomp filter, as the kernel would: classic BPF over a seccomp_data. */
#define _GNU_SOURCE
#include <string.h>

#include "system.h"

enum { kShiftMask = 31 };

typedef struct Machine {
  uint32_t a;
  uint32_t x;
  uint32_t memory[BPF_MEMWORDS];
} Machine;

/* Each of these returns 0 for an instruction that ends the filter without a verdict. */

static int Load(const struct sock_filter* op, const struct seccomp_data* call, const Machine* machine, uint32_t* to) {
  switch (BPF_MODE(op->code)) {
    case BPF_ABS:
      if (op->k > sizeof *call - sizeof *to) return 0;
      memcpy(to, (const char*)call + op->k, sizeof *to);
      return 1;
    case BPF_MEM:
      if (op->k >= BPF_MEMWORDS) return 0;
      *to = machine->memory[op->k];
      return 1;
    case BPF_LEN:
      *to = sizeof *call;
      return 1;
    case BPF_IMM:
      *to = op->k;
      return 1;
    default:
      return 0;
  }
}

static int Compute(unsigned operation, uint32_t operand, uint32_t* a) {
  switch (operation) {
    case BPF_ADD:
      return *a += operand, 1;
    case BPF_SUB:
      return *a -= operand, 1;
    case BPF_MUL:
      return *a *= operand, 1;
    case BPF_DIV:
      return operand ? (*a /= operand, 1) : 0;
    case BPF_AND:
      return *a &= operand, 1;
    case BPF_OR:
      return *a |= operand, 1;
    case BPF_XOR:
      return *a ^= operand, 1;
    case BPF_LSH:
      return *a <<= operand & kShiftMask, 1;
    case BPF_RSH:
      return *a >>= operand & kShiftMask, 1;
    case BPF_NEG:
      return *a = -*a, 1;
    default:
      return 0;
  }
}

/* How many instructions are left out. */
static size_t Jump(const struct sock_filter* op, uint32_t a, uint32_t operand) {
  const unsigned test = BPF_OP(op->code);
  if (test == BPF_JA) return op->k;
  const int taken = (test == BPF_JEQ && a == operand) || (test == BPF_JGT && a > operand) ||
                    (test == BPF_JGE && a >= operand) || (test == BPF_JSET && (a & operand));
  return taken ? op->jt : op->jf;
}

static int Step(const struct sock_filter* op, const struct seccomp_data* call, Machine* machine, size_t* at) {
  const uint32_t operand = BPF_SRC(op->code) == BPF_X ? machine->x : op->k;
  switch (BPF_CLASS(op->code)) {
    case BPF_LD:
      return Load(op, call, machine, &machine->a);
    case BPF_LDX:
      return Load(op, call, machine, &machine->x);
    case BPF_ST:
    case BPF_STX:
      if (op->k >= BPF_MEMWORDS) return 0;
      machine->memory[op->k] = BPF_CLASS(op->code) == BPF_ST ? machine->a : machine->x;
      return 1;
    case BPF_ALU:
      return Compute(BPF_OP(op->code), operand, &machine->a);
    case BPF_JMP:
      *at += Jump(op, machine->a, operand);
      return 1;
    default:
      if (BPF_MISCOP(op->code) == BPF_TAX)
        machine->x = machine->a;
      else
        machine->a = machine->x;
      return 1;
  }
}

int csnake_filter_allows(const struct sock_filter* code, size_t length, const struct seccomp_data* call) {
  Machine machine = {0};
  for (size_t at = 0; at < length; ++at) {
    const struct sock_filter* op = &code[at];
    if (BPF_CLASS(op->code) == BPF_RET) {
      const uint32_t action = (BPF_RVAL(op->code) == BPF_A ? machine.a : op->k) & SECCOMP_RET_ACTION_FULL;
      return action == SECCOMP_RET_ALLOW || action == SECCOMP_RET_LOG;
    }
    if (!Step(op, call, &machine, &at)) return 0;
  }
  return 0;
}
