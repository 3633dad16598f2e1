// filter.ts — one small language for every search field: `apply -metrics "block report"`.
//
// All words must occur; one with a minus must not; quotes keep words together. Upper and lower case are alike.

export type Filter = (lowerCaseText: string) => boolean;

export function filterOf(expression: string): Filter {
  const terms = [...expression.toLowerCase().matchAll(/(-?)(?:"([^"]*)"?|(\S+))/g)]
    .map(([, minus, quoted, word]) => ({ wanted: minus !== '-', text: quoted ?? word ?? '' })).filter((term) => term.text);
  return (text) => terms.every((term) => text.includes(term.text) === term.wanted);
}

const wordsOf = (text: string): string[] => text.toLowerCase().match(/\p{L}{2,}/gu) ?? [];
const alike = 0.75;

// Whether a line of a log, pasted with its time, numbers and addresses, or several of them, holds a line as CSnake keeps it: without any of these.
export function isOfLog(pasted: string): Filter {
  const given = new Set(wordsOf(pasted));
  return (line) => {
    const words = wordsOf(line);
    return given.size > 2 && words.length > 2 && words.filter((word) => given.has(word)).length >= alike * words.length;
  };
}
