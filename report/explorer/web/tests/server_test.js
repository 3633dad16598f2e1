// Two people in two browsers, and the real server between them: tests/unit/explorer/serve_world.cc, whose path CSNAKE_WORLD has.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { open, pagePath } from './browser.js';
import { ask, breaches } from './contract.js';
import { browser, see, visit } from './pages.js';

const program = process.env.CSNAKE_WORLD ?? '';
const skip = existsSync(program) ? false : 'CSNAKE_WORLD names no program; ctest sets it';
const finding = 'c-0123456789ab';

async function withServer(body) {
  const server = spawn(program, [fileURLToPath(pagePath)], { stdio: ['pipe', 'pipe', 'inherit'] });
  try {
    const [url, triage] = (await new Promise((done) => { createInterface(server.stdout).once('line', done); })).split(' ');
    await body(url, triage);
  } finally {
    server.stdin.end();
  }
}

async function decide(page, reason) {
  await page.locator('form').getByText('Accepted', { exact: true }).click();
  await page.getByLabel('Reason').fill(reason);
  await page.getByRole('button', { name: 'Save' }).click();
}

test('its answers keep the contract', { skip }, () => withServer(async (url) => assert.deepEqual(breaches(await ask(url)), [])));

test('a conditional outage with the id of a confirmed one has its condition and its picture', { skip }, () => withServer(async (url) => {
  const { page, wrong, context } = await open(browser, url);
  await page.getByRole('link', { name: 'When the utilisation of' }).click();
  await see(page, 'Without that stress, the system recovered');
  const picture = page.getByAltText('At 1.6 ms the system stayed down after 300 ms');
  assert.equal(await picture.evaluate(async (image) => { await image.decode(); return image.naturalWidth; }), 760);
  assert.match(await page.locator('article').innerText(), /Conditional.*The injected latency.*The line to fix.*under other stress settings/s);
  await visit(page, 'runs?of=soaks');
  await see(page, /No trigger\s+[\w ]+, with a rate of 4,000: it sustained a load of 3,900/);
  assert.deepEqual(wrong, []);
  await context.close();
}));

test('two people decide about one finding, and no decision is lost without a word', { skip }, () => withServer(async (url, triage) => {
  const people = await Promise.all(['Ada', 'Ben'].map(async (name) => ({ name, ...await open(browser, url) })));
  for (const { page } of people) {
    await page.evaluate((id) => { location.hash = `#/findings/${id}`; }, finding);
    await page.getByRole('heading', { name: 'Decision' }).waitFor();
  }
  await Promise.all(people.map(({ page, name }) => decide(page, `${name} says so`)));  // At once.
  const outcomes = await Promise.all(people.map(async ({ page }) => {
    const refused = page.getByText('Someone else decided in the meantime');
    await refused.or(page.getByText('Written to the triage file')).first().waitFor();
    return await refused.count() === 0;
  }));
  assert.equal(outcomes.filter(Boolean).length, 1, 'one is written, one is refused');
  const [first, second] = outcomes[0] ? people : [people[1], people[0]];
  assert.match(readFileSync(triage, 'utf8'), new RegExp(`${first.name} says so`));
  await second.page.getByText(`“${first.name} says so”`).waitFor();  // What was decided, before it is replaced.
  await second.page.getByRole('button', { name: 'Save' }).click();
  await second.page.getByText('Written to the triage file').waitFor();
  assert.match(readFileSync(triage, 'utf8'), new RegExp(`${second.name} says so`));
  await first.page.getByText('New results').click();
  await first.page.waitForFunction((reason) => document.querySelector('textarea')?.value === reason, `${second.name} says so`);
  for (const { wrong, context } of people) {
    assert.deepEqual(wrong.filter((one) => !one.includes('409')), []);
    await context.close();
  }
}));
