// check.mjs SAMPLES NPM — pages and drawings in Chromium, diagrams by Mermaid, SARIF by Microsoft's validator, traces by tracerbench.
// Ends with 1 when one of them refuses something.
import { execFileSync } from 'node:child_process';
import { chmodSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { launch, open } from './browser.mjs';

const [samples, npm] = process.argv.slice(2).map((path) => resolve(path));
const load = createRequire(join(npm, 'package.json'));
const refused = [];
let read = 0;

function files(kind) {
  const found = readdirSync(samples).filter((name) => name.endsWith(`.${kind}`)).map((name) => join(samples, name));
  if (found.length === 0) throw new Error(`there is no sample *.${kind} in ${samples}`);
  return found;
}

async function check(path, test) {
  ++read;
  try {
    const wrong = await test(path);
    if (wrong.length > 0) throw new Error(wrong.slice(0, 3).join('; '));
  } catch (error) {
    refused.push(`${path}: ${String(error).slice(0, 500)}`);
  }
}

// Nothing of what a name or a line of source holds may run: the hostile sample tries to change the title.
async function checkPage(browser, path) {
  const { page, wrong } = await open(browser, pathToFileURL(path).href);
  if (path.endsWith('.html') && !(await page.title()).startsWith('CSnake: ')) wrong.push(`its title is ${await page.title()}`);
  if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)) wrong.push('it is wider than the window');
  await page.close();
  return wrong;
}

// As GitHub and GitLab do.
async function checkDiagrams(page, path) {
  const wrong = [];
  for (const [, diagram] of readFileSync(path, 'utf8').matchAll(/^```mermaid\n(.*?)^```$/gms)) {
    const drawn = await page.evaluate(async (text) => {
      const { svg } = await mermaid.render('diagram', text);
      return new DOMParser().parseFromString(svg, 'text/html').querySelectorAll('.node').length;
    }, diagram);
    const steps = diagram.match(/^ {2}s\d+\[/gm).length;
    if (drawn !== steps) wrong.push(`${drawn} of ${steps} steps are drawn`);
  }
  return wrong;
}

// No text of a user may become an element or a link. Our own Markdown has no link, and no HTML but line breaks.
async function checkMarkdown(path) {
  const { marked } = await import(pathToFileURL(join(npm, 'node_modules/marked/lib/marked.esm.js')).href);
  const wrong = [];
  marked.walkTokens(marked.lexer(readFileSync(path, 'utf8')), (token) => {
    if (['html', 'link', 'image', 'table'].includes(token.type) && token.raw !== '<br>') wrong.push(`${token.type}: ${token.raw}`);
  });
  return wrong;
}

// The validator ends with 0 whatever it finds: what it says is a SARIF file of its own. It also wants the address of a tool's home page, and
// CSnake has none.
function checkSarif(path) {
  const tool = join(npm, 'node_modules/@microsoft/sarif-multitool-linux/Sarif.Multitool');
  const answer = `${path}.validation`;
  chmodSync(tool, 0o755);
  rmSync(answer, { force: true });
  const env = { ...process.env, DOTNET_SYSTEM_GLOBALIZATION_INVARIANT: '1' };
  execFileSync(tool, ['validate', path, '--output', answer, '--level', 'Error;Warning'], { env, stdio: 'pipe' });
  const [run] = JSON.parse(readFileSync(answer, 'utf8').replace(/^\uFEFF/, '')).runs;
  const failures = (run.invocations ?? []).flatMap((one) => one.toolExecutionNotifications ?? []).filter((one) => one.level === 'error');
  const results = run.results.filter((one) => one.message.id !== 'Warning_ProvideToolnformationUri');
  return [...results, ...failures].map((one) => `${one.ruleId ?? 'validator'}: ${JSON.stringify(one.message)}`);
}

function checkTrace(path) {
  const trace = JSON.parse(readFileSync(path, 'utf8'));
  const model = load('@tracerbench/trace-model').buildModel(trace);
  const events = model.processes.flatMap((one) => one.events);  // With names, which are events, too.
  const wanted = trace.traceEvents.length;
  return events.length === wanted && model.processes[0].name ? [] : [`${events.length} of ${wanted} events are read`];
}

const browser = await launch(load);
for (const path of [...files('html'), ...files('svg')]) await check(path, () => checkPage(browser, path));
const page = await browser.newPage();
await page.addScriptTag({ path: join(npm, 'node_modules/mermaid/dist/mermaid.min.js') });
for (const path of [...files('md'), ...files('issue')]) await check(path, () => checkDiagrams(page, path));
await browser.close();
for (const path of [...files('md'), ...files('issue')]) await check(path, checkMarkdown);
for (const path of files('sarif')) await check(path, checkSarif);
for (const path of [...files('run-trace'), ...files('trial-trace')]) await check(path, checkTrace);
console.log(`check.mjs: ${read} readings, ${refused.length} refused`);
for (const line of refused) console.log(line);
process.exit(refused.length > 0 ? 1 : 0);
