/* runner/intercept/trace/note.h — writes one step of this process into the page, with its stack.
 *
 * Everything in this library may run before the constructor, inside malloc and in a signal handler. No function of this
 * header changes errno. */
#ifndef CSNAKE_RUNNER_INTERCEPT_TRACE_NOTE_H_
#define CSNAKE_RUNNER_INTERCEPT_TRACE_NOTE_H_

#include <stddef.h>

#include "runner/intercept/clocks/internal.h"
#include "runner/intercept/trace/page.h"

#pragma GCC visibility push(hidden)

void OpenPage(void);
int IsTraced(void);
int IsOfTest(void);  /* Only if it is traced. */
int64_t NowNs(void); /* The program's own clock, which may be simulated. */

/* Appends to the note's text as much as fits. */
void AddText(struct csnake_note* note, const char* text, size_t bytes);
/* Fills in the node and the stack, and the time and the process where they are 0. */
void Note(struct csnake_note* note);
/* Whether a program learns of a failure by this errno, and is not just told to try again. */
int IsFailure(int error);
/* Notes errno for a call whose result is negative. `path` may be NULL. */
void NoteFailure(long result, const char* call, const char* path);

#pragma GCC visibility pop

#endif
