// Every key that the help lists does what the help says, and the help lists no key that is not tried here.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { at, confirmed, see, visit, withPage } from './pages.js';

const current = (page) => page.locator('.current').first().innerText();
const picked = (page) => page.locator('.row input:checked').count();
const focused = (page) => page.evaluate(() => document.activeElement?.getAttribute('type') ?? '');
const press = async (page, keys) => { for (const key of keys.split(' ')) await page.keyboard.press(key); };
const goes = (hash) => async (page, keys) => { await press(page, keys); await page.waitForFunction((to) => location.hash.startsWith(to), hash); };
const searches = async (page, keys) => { await press(page, keys); assert.equal(await focused(page), 'search'); };
const copies = (text) => async (page, keys) => {
  await page.evaluate(() => { navigator.clipboard.writeText = async (copied) => { globalThis.copied = copied; }; });
  await press(page, keys);
  assert.match(await page.evaluate(() => globalThis.copied), text);
};
// The next row, and back.
const moves = (first) => async (page, keys) => {
  if (first) await press(page, first);
  const before = await current(page);
  await press(page, keys);
  assert.notEqual(await current(page), before);
};
const redraws = async (page, keys) => {
  const picture = async () => { await page.waitForTimeout(400); return (await page.locator('.canvas').screenshot()).toString('base64'); };
  const before = await picture();
  await press(page, keys);
  assert.notEqual(await picture(), before);
};

// Screen, and of each group of its help what the keys do.
const everywhere = {
  Overview: goes('#/'), Findings: goes('#/findings'), Map: goes('#/map'), Runs: goes('#/runs'), 'Left out': goes('#/health'), Compare: goes('#/compare'),
  'Show new results': async (page, keys, server) => {
    server.answers['/api/overview'].verdicts.confirmed = 7;
    server.publish({ running: false, version: '2' });
    await page.getByText('New results').waitFor();
    await press(page, keys);
    await see(page, '7 short triggers keep');
  },
  'Light or dark': async (page, keys) => {
    await press(page, keys);
    assert.equal(await page.evaluate(() => document.documentElement.style.colorScheme), 'light');
  },
  Keys: async (page, keys) => { await press(page, keys); await page.locator('dialog[open]', { hasText: 'Everywhere' }).waitFor(); },
};
const screens = [
  { path: '', shows: 'down long after', keys: { Everywhere: everywhere, Overview: { 'Open the first finding': goes(`#/findings/${confirmed}`) } } },
  { path: 'findings', shows: '2 findings', keys: { List: {
    Next: moves(), Previous: moves('j'), Open: goes(`#/findings/${confirmed}`), Search: searches,
    Choose: async (page, keys) => { await press(page, keys); assert.equal(await picked(page), 1); },
    'Choose all that are shown': async (page, keys) => { await press(page, keys); assert.equal(await picked(page), 2); },
    'Choose none': async (page, keys) => { await press(page, 'a'); await press(page, keys); assert.equal(await picked(page), 0); },
    Decide: async (page, keys) => { await press(page, keys); await page.locator('dialog[open]', { hasText: 'Accepted' }).waitFor(); },
  } } },
  { path: `findings/${confirmed}`, shows: 'The line to fix', keys: { 'This finding': {
    'Next edge': goes(`#/findings/${confirmed}?hop=0`), 'Previous edge': async (page, keys) => { await press(page, 'n n'); await goes(`#/findings/${confirmed}?hop=0`)(page, keys); },
    'Next finding': goes('#/findings/c-000000000002'), 'Previous finding': async (page, keys) => { await press(page, 'j'); await see(page, 'may keep itself'); await goes(`#/findings/${confirmed}`)(page, keys); },
    Decide: async (page, keys) => { await press(page, keys); assert.equal(await focused(page), 'radio'); },
    'Copy the command that repeats it': copies(/^csnake repro a3f1c2d4/), 'Copy the link': copies(/#\/findings\/c-000000000001$/), 'Back to the list': goes('#/findings'),
  } } },
  { path: 'map', shows: '3 faults', keys: { Map: {
    'Find or hide: apply -metrics': searches, Closer: redraws, 'Further away': redraws,
    'Everything in sight': async (page, keys) => { await press(page, '+ +'); await redraws(page, keys); },
    'Open or close all components': async (page, keys) => { await press(page, keys); assert.match(await at(page), /open=/); },
    'Choose nothing': async (page, keys) => { await visit(page, `map?finding=${confirmed}`); await page.waitForTimeout(200); await press(page, keys); assert.doesNotMatch(await at(page), /finding=/); },
  } } },
  { path: 'runs', shows: '2 runs', keys: { Runs: { Next: moves(), Previous: moves('j'), Open: goes('#/runs/r2'), 'Tests or soak trials': goes('#/runs?of=soaks'), Search: searches } } },
  { path: 'runs/r2', shows: 'crashed', keys: { 'This run': { 'Back to the list': goes('#/runs') } } },
  { path: 'runs?of=soaks', shows: '2 trials', first: 'Enter', keys: { 'This trial': { 'Back to the list': goes('#/runs?of=soaks') } } },
];

async function show(page, { path, shows, first }) {
  await visit(page, path);
  await see(page, shows);
  if (first) await press(page, first);
  if (first) await page.locator('article h1').waitFor();  // The list has no article.
}

// Group => text => keys, as the help shows them.
async function helpOf(page) {
  await page.keyboard.press('?');
  const groups = await page.locator('dialog[open] section').evaluateAll((all) => all.map((group) => [group.querySelector('h2').textContent, [...group.querySelectorAll('dl div')].map((row) =>
    [row.querySelector('dt').textContent, row.querySelector('dd').dataset.keys.split('|')])]));
  await page.keyboard.press('Escape');
  return Object.fromEntries(groups.map(([title, rows]) => [title, Object.fromEntries(rows)]));
}

for (const screen of screens)
  test(`keys of ${screen.path || 'the overview'}`, () => withPage(async (page, server) => {
    await show(page, screen);
    const help = await helpOf(page);
    for (const [group, effects] of Object.entries(screen.keys)) {
      assert.deepEqual(Object.keys(help[group]).sort(), Object.keys(effects).sort());
      for (const [text, effect] of Object.entries(effects))
        for (const keys of help[group][text]) {
          await visit(page, 'health');  // So that the screen begins anew.
          await see(page, 'CSnake left out');
          await show(page, screen);
          await effect(page, keys, server);
          await page.evaluate(() => { document.querySelector('dialog[open]')?.close(); document.activeElement?.blur(); });
        }
    }
  }));
