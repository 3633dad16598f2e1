// with parts/questions.c
// What returns `int` and answers yes or no is a predicate where only that counts: here and in other units.
#include <stdio.h>

int has_child(void);
int is_over(unsigned long used, unsigned long most);
int start(int id);
int count(void);

struct queue {
  int items[4];
  int length;
};

static int is_full(struct queue *q) { return q->length == 4; }

static int kind_of(const struct queue *q) {
  if (q->length > 2) return 7;  // [detector=1]
  return q->length;
}

static void push(struct queue *q, int item) {
  if (is_full(q)) {  // [negation=1] full
    printf("full\n");
    return;
  }
  q->items[q->length++] = item;
}

int main(void) {
  struct queue q = {{0}, 1};
  push(&q, 3);
  if (!has_child() && !is_over(3, 9)) printf("idle\n");  // [negation=1] busy // [negation=1] busy
  else printf("busy\n");
  if (start(4)) printf("running\n");  // [!negation] it acts
  if (count()) printf("some\n");  // [!negation] it acts, or answers more
  if (kind_of(&q)) printf("kind\n");
  const int over = is_over(1, 2);
  printf("%d %d\n", q.length, over);
  return 0;
}
