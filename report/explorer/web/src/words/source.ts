// source.ts — C++ with colours, line by line.
import hljs from 'highlight.js/lib/core';
import cpp from 'highlight.js/lib/languages/cpp';

hljs.registerLanguage('cpp', cpp);

// One piece of safe HTML a line: highlight.js escapes the text; a colour that spans lines is closed and opened again at each break.
export function colourLines(lines: string[]): string[] {
  const open: string[] = [];
  return hljs.highlight(lines.join('\n'), { language: 'cpp', ignoreIllegals: true }).value.split('\n').map((line) => {
    const begin = open.join('');
    for (const [tag] of line.matchAll(/<span[^>]*>|<\/span>/g)) {
      if (tag === '</span>') open.pop();
      else open.push(tag);
    }
    return begin + line + '</span>'.repeat(open.length);
  });
}
