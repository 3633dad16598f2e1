// sizes.js — how the page feels with campaigns of many sizes: node tests/sizes.js [EDGES...]. Prints a table; judges nothing.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { launch, open, readPage } from './browser.js';
import { savedPage, synthetic } from './samples.js';
import { serve } from './server.js';

const sizes = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [1000, 10_000, 100_000];
const painted = (page) => page.evaluate(() => new Promise((done) => { requestAnimationFrame(() => requestAnimationFrame(() => done(performance.now()))); }));
const since = async (page, start) => Math.round((await painted(page)) - start);
const now = (page) => page.evaluate(() => performance.now());

// Milliseconds from the address to the first findings, and from a key to what it does then.
async function openList(page) {
  await page.locator('.row').first().waitFor({ timeout: 120_000 });
  const first = Math.round(await painted(page)), start = await now(page);
  await page.keyboard.press('j');
  return { first, key: await since(page, start) };
}

// Milliseconds that the page itself has computed so far: other programs on the machine do not count.
async function computed(session) {
  const { metrics } = await session.send('Performance.getMetrics');
  return 1000 * metrics.find((one) => one.name === 'TaskDuration').value;
}

async function useMap(page) {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  let start = await now(page);
  await page.evaluate(() => { location.hash = '#/map'; });
  await page.locator('canvas').first().waitFor({ timeout: 120_000 });
  const shown = await since(page, start);
  start = await now(page);
  await page.keyboard.press('e');
  const all = await since(page, start), steps = [], began = await computed(session);
  await page.mouse.move(700, 400);
  await page.mouse.down();
  for (let i = 1; i <= 15; ++i) {
    start = await now(page);
    await page.mouse.move(700 + 8 * i, 400 + 4 * i);
    steps.push(await since(page, start));
  }
  await page.mouse.up();
  return { shown, all, step: steps.sort((a, b) => a - b)[7], own: Math.round((await computed(session) - began) / 15) };
}

const browser = await launch();
const folder = mkdtempSync(join(tmpdir(), 'csnake-sizes-'));
console.log('| edges | findings | first findings, ms | a key, ms | map, ms | all components open, ms | pan step, ms | of it computing, ms | memory, MB | saved page, MB | it opens, ms |');
console.log('|---|---|---|---|---|---|---|---|---|---|---|');
for (const edges of sizes) {
  const answers = synthetic(edges), file = join(folder, 'saved.html');
  const server = await serve(readPage(), answers);
  const live = await open(browser, `${server.url}#/findings`);
  const list = await openList(live.page), map = await useMap(live.page);
  const memory = await live.page.evaluate(() => performance.memory.usedJSHeapSize / 1e6);
  await live.context.close();
  server.close();
  const text = savedPage(readPage(), answers);
  writeFileSync(file, text);
  const saved = await open(browser, `${pathToFileURL(file).href}#/findings`), opened = await openList(saved.page);
  await saved.context.close();
  console.log(`| ${[edges, answers['/api/findings'].findings.length, list.first, list.key, map.shown, map.all, map.step, map.own, Math.round(memory), (text.length / 1e6).toFixed(1), opened.first].join(' | ')} |`);
}
await browser.close();
rmSync(folder, { recursive: true });
