// The diagnosis of a finding and of a permanent failure: its sentences, its rounds as a sequence diagram, and its evidence.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { open, readPage } from './browser.js';
import { breaches } from './contract.js';
import { diagnosed, step } from './diagnoses.js';
import { at, browser, confirmed, see, visit, withPage } from './pages.js';
import { savedPage } from './samples.js';

const finding = `findings/${confirmed}`;
const axe = createRequire(import.meta.url).resolve('axe-core/axe.min.js');
const stepsOf = (page, side) => page.locator(`section.${side} .step`);
const boxes = (locator) => locator.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
const middle = ({ left, right }) => (left + right) / 2;
const loopOf = (page) => page.getByRole('figure', { name: 'The sustaining loop' });
const detailOf = (page) => page.getByRole('group', { name: 'The open step' });

async function show(page, path = finding) {
  await visit(page, path);
  await page.locator('.step').first().waitFor();
}

test('the sample keeps the contract', () => assert.deepEqual(breaches(diagnosed()), []));

test('a finding begins with its sentences, and draws both rounds on the lanes of their nodes', () => withPage(async (page) => {
  await show(page);
  await page.locator('.rounds.beside').waitFor();
  assert.match(await page.locator('article').innerText(),
    /never catches up.*gives up on primary.*Pausing the load for 8 s ends it.*The failing round.*every 4 s; 12 rounds.*A healthy round.*shorter trigger/s);
  assert.match(await page.locator('.diagnosis').innerText(),
    /shown by an experiment\s+Pausing.*observed\s+replica closes.*Resetting[^✓]*no recovery within 20 s.*8 s ✓ the cure.*Link::Drop in replica takes the failing step.*libuv1-dbgsym.*no native stacks/is);
  const failing = stepsOf(page, 'failing'), left = await boxes(failing), right = await boxes(stepsOf(page, 'healthy'));
  for (const [i, k] of [[0, 0], [3, 3], [9, 5]]) assert.equal(left[i].top, right[k].top, `shared steps ${i} and ${k} have one row`);
  assert.match(await failing.nth(4).innerText(), /\+0.2 s\s+sends 2.4 kB\s+×40\s+◆ departs here/);
  assert.match(await failing.nth(6).innerText(), /closes after 3 s, unanswered\s+✕ fails here/);
  const colours = await failing.evaluateAll((all) => all.map((one) => getComputedStyle(one).color));
  assert.ok(colours[0] === colours[9] && colours[0] !== colours[5], 'shared steps are dimmed');

  const [replica, primary, load] = (await boxes(page.locator('section.failing .names strong'))).map(middle);
  const near = (x, lane, what) => assert.ok(Math.abs(x - lane) < 12, `${what}: ${x} is not at ${lane}`);
  for (const [i, node, head] of [[0, replica, primary], [1, primary, primary], [2, primary], [4, load, primary], [5, replica], [6, replica, primary], [7, primary, primary]]) {
    near(middle((await boxes(failing.nth(i).locator('.glyph')))[0]), node, `the mark of step ${i}`);
    const heads = await boxes(failing.nth(i).locator('.arrow path'));
    assert.equal(heads.length, head ? 1 : 0);
    if (head) near(middle(heads[0]), head, `the head of step ${i}`);
  }
}, diagnosed()));

test('the departure stands beside the healthy step that takes its place, also when shared steps come in another order', () => {
  const answers = diagnosed(), { diagnosis } = answers[`/api/findings/${confirmed}`].soak;
  diagnosis.failing.splice(3, 0, ...diagnosis.failing.splice(0, 1));
  return withPage(async (page) => {
    await show(page);
    await page.locator('.rounds.beside').waitFor();
    const [departure, instead] = await boxes(page.locator('.step', { hasText: /departs here|goes on here/ }));
    assert.equal(departure.top, instead.top);
  }, answers);
});

test('a step opens its log lines, stack and source, by mouse and by keys, and the address keeps it', () => withPage(async (page, server) => {
  await show(page);
  await stepsOf(page, 'failing').nth(5).click();
  assert.match(await detailOf(page).innerText(), /no data from the primary for 17 s.*Replica::OnTimeout.*now > deadline_/s);
  for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key);
  assert.match(await detailOf(page).innerText(), /replica closes its connection.*uv_run.*no symbol\s+blockstore\+0x4a10.*close\(socket_\)/s);
  assert.equal(await detailOf(page).getByRole('list').getByRole('button').count(), 2, 'only frames with source open');
  for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
  assert.match(await detailOf(page).locator('.marked').innerText(), /88\s+if \(now > deadline_\)/);
  server.answers['/api/sites/00000000000000f2/source'] = { first_line: 88, lines: ['one();', 'further_down();'] };
  await detailOf(page).getByRole('button', { name: 'More lines' }).click();
  await see(page, 'further_down');
  await page.reload();
  await detailOf(page).getByRole('button').first().focus();
  await page.keyboard.press('Escape');
  assert.equal(await at(page), `#/${finding}`);
  assert.match(await page.locator(':focus').innerText(), /fails here\s+close of replica, with primary$/);
}, diagnosed()));

test('the rounds replace the loop, unless ablations name a line or no round fails', () => withPage(async (page, server) => {
  for (const path of ['map', finding]) {
    await show(page, path);
    await see(page, path === 'map' ? '3 faults' : 'Reproduced in soak trials');
    assert.equal(await loopOf(page).count(), 0, path);
  }
  const { soak } = server.answers[`/api/findings/${confirmed}`];
  soak.prevented_by = [{ site: '0000000000000002', kind: 'throw', with: '0/3', keeps_firing: true }];
  await page.reload();
  await loopOf(page).waitFor();
  assert.equal(await page.locator('.step').count(), 18);
  soak.prevented_by = soak.diagnosis.failing = [];
  await page.reload();
  await loopOf(page).waitFor();
  await see(page, 'No failing round was observed');
}, diagnosed()));

test('a permanent failure has its sentences in the overview, and its own page', () => withPage(async (page) => {
  await see(page, /Permanent failures.*stops for good.*waits for primary.*No remedy was tried/s);
  await page.getByRole('link', { name: 'The diagnosis of this failure' }).click();
  await see(page, /fails permanently.*stops for good.*The last steps.*stops here.*no healthy round.*cut short.*name_node is gone/s);
  await visit(page, 'failures/2');
  await see(page, 'no such permanent failure');
}, diagnosed()));

test('24 steps on six lanes fit a wide and a narrow window, and are accessible in both themes', () => {
  const answers = diagnosed(), { diagnosis } = answers[`/api/findings/${confirmed}`].soak, nodes = ['replica', 'primary', 'load', 'a-node-with-a-very-long-name', 'm4', 'm5'];
  for (let i = 0; diagnosis.failing.length < 24; ++i)
    diagnosis.failing.push(i % 2 ? step(4 + i, 'closed', nodes[i % 6], nodes[(i + 2) % 6], 'finds it closed', { age_s: 60, times: 1200 }) : step(4 + i, 'log', nodes[(i / 2) % 6], '', 'logs', { text: 'x'.repeat(300) }));
  return withPage(async (page) => {
    await page.addScriptTag({ path: axe });
    await show(page, `${finding}?step=failing-7`);
    for (const [width, colorScheme, beside] of [[1280, 'light', true], [800, 'dark', false]]) {
      await page.setViewportSize({ width, height: 800 });
      await page.emulateMedia({ colorScheme });
      await page.locator(beside ? '.rounds.beside' : '.rounds.card:not(.beside)').waitFor();
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${width}`);
      const [round] = await boxes(page.locator('section.failing'));
      for (const label of await boxes(page.locator('section.failing .label > *'))) assert.ok(label.left >= round.left && label.right <= round.right, `a label at ${width}`);
      const found = await page.evaluate(async () => (await globalThis.axe.run('.diagnosis', { resultTypes: ['violations'] })).violations
        .filter((one) => one.impact === 'serious' || one.impact === 'critical').map((one) => `${one.id}: ${one.nodes[0].html}`));
      assert.deepEqual(found, []);
    }
  }, answers, { bypassCSP: true });
});

test('a saved page opens a step, and its log lines and symbols stay text', async () => {
  const markup = '</script><img src=x>`a`', fields = ['node', 'peer', 'text', 'words', 'function', 'module', 'result', 'twin_words', 'happened'];
  const soil = (key, value) => (['lines', 'limits', 'debug_packages'].includes(key) ? value.map((one) => one + markup) : fields.includes(key) && value ? value + markup : value);
  const answers = diagnosed(), path = `/api/findings/${confirmed}`, folder = mkdtempSync(join(tmpdir(), 'csnake-page-'));
  answers[path] = JSON.parse(JSON.stringify(answers[path]), soil);
  try {
    writeFileSync(join(folder, 'saved.html'), savedPage(readPage(), answers));
    const { page, wrong, context } = await open(browser, pathToFileURL(join(folder, 'saved.html')).href, { offline: true });
    await show(page);
    await stepsOf(page, 'failing').nth(5).click();
    const text = await detailOf(page).innerText();
    for (const part of ['for 17 s', 'OnTimeout', 'link_.Drop();']) assert.ok(text.includes(part + markup), part);
    assert.equal(await page.locator('main img').count(), 0);
    assert.deepEqual(wrong, []);
    await context.close();
  } finally {
    rmSync(folder, { recursive: true });
  }
});
