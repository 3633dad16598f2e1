// page_times.js — node tests/page_times.js ADDRESS, where ADDRESS is what `csnake explore` printed. For each screen that the
// campaign has, it prints a line of JSON: the seconds from its address until it is drawn, and the megabytes of its page.
import { launch, open } from './browser.js';

const address = new URL(process.argv[2]);

async function ask(path) {
  const answer = await fetch(`${address.origin}/api/${path}`, { headers: { 'X-CSnake-Token': address.searchParams.get('token') } });
  if (!answer.ok) throw new Error(`/api/${path} answered with ${answer.status}`);
  return answer.json();
}

// A screen may ask for more once it has its first answer.
async function measure(browser, path) {
  const { page, wrong, context } = await open(browser, `${address.href}#/nothing`);
  const asked = new Set();
  page.on('request', (request) => { if (!request.url().includes('/api/live')) asked.add(request); });
  page.on('requestfinished', (request) => asked.delete(request));
  page.on('requestfailed', (request) => asked.delete(request));
  const begin = performance.now();
  await page.evaluate((to) => { location.hash = `#/${to}`; }, path);
  do await page.evaluate(() => new Promise((done) => { requestAnimationFrame(() => requestAnimationFrame(done)); }));
  while (asked.size > 0);
  const seconds = (performance.now() - begin) / 1000;
  const megabytes = await page.evaluate(() => performance.memory.usedJSHeapSize / 1e6);
  await context.close();
  if (wrong.length > 0) throw new Error(`${path}: ${wrong.join('\n')}`);
  return { seconds, megabytes };
}

const [{ findings }, { runs, sites }, { trials }] = await Promise.all(['findings', 'runs', 'trials'].map(ask));
const screens = {
  overview: '', findings: 'findings', map: 'map', runs: 'runs', 'left out': 'health', compare: 'compare',
  'a finding': findings[0] && `findings/${findings[0].id}`,
  'a site': Object.keys(sites)[0] && `sites/${Object.keys(sites)[0]}`,
  'a run': runs[0] && `runs/${runs[0].id}`,
  'a trial': trials[0] && `trials/${trials[0].id}`,
};
const browser = await launch();
for (const [screen, path] of Object.entries(screens))
  if (path !== undefined) console.log(JSON.stringify({ screen, ...await measure(browser, path) }));
await browser.close();
