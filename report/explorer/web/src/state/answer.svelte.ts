// answer.svelte.ts — an answer as a screen shows it: what came last, or what went wrong. Call it while a component is set up.
import { live } from './live.svelte';

export interface Shown<T> {
  readonly value: T | undefined;
  readonly problem: string;
}

// `ask` is called again when something that it reads changes, or when newer answers are wanted. Until then the old one stays.
export function answerOf<T>(ask: () => Promise<T>): Shown<T> {
  let value = $state.raw<T>();
  let problem = $state('');
  $effect(() => {
    void live.shown;
    let wanted = true;
    ask().then(
      (answer) => { if (wanted) { value = answer; problem = ''; } },
      (error: Error) => { if (wanted) problem = error.message; },
    );
    return () => { wanted = false; };
  });
  return { get value() { return value; }, get problem() { return problem; } };
}
