/* runtime/holds.c — knock-outs (page.h): a site does not take its outcome, in any process. */
#include <stddef.h>

#include "internal.h"

csnake_page_hold* csnake_hold_of(const csnake_site* site) {
  csnake_page* page = csnake_the_page();
  const uint64_t holds = __atomic_load_n(&page->holds, __ATOMIC_ACQUIRE);
  for (uint64_t i = 0; i < holds && i < CSNAKE_PAGE_HOLDS; ++i)
    if (page->hold[i].site == site->id) return &page->hold[i];
  return NULL;
}

int csnake_holds(const csnake_site* site, int outcome) {
  csnake_page_hold* hold = csnake_hold_of(site);
  if (!hold || hold->value != (uint64_t)outcome) return 0;
  __atomic_fetch_add(&hold->held, 1, __ATOMIC_RELAXED);
  return 1;
}
