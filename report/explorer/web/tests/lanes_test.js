// From a finding to its trial, and from a moment of that trial to the logs.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { confirmed, see, visit, withPage } from './pages.js';

test('a finding leads to its trial, where a click opens all logs at that moment', () => withPage(async (page, server) => {
  const brief = { happened: 'Health falls.', sustains: 'Retries do.', ends: 'No remedy was tried.', fix: 'Fix the timeout.' };
  Object.assign(server.answers[`/api/findings/${confirmed}`], { brief, trials: ['0000000a'] });
  await visit(page, `findings/${confirmed}`);
  await see(page, 'Fix the timeout');
  await page.getByRole('link', { name: '0000000a' }).click();
  for (const text of ['m1 leader', 'hit by', 'its control', 'up to 80 messages/s']) await see(page, text);
  assert.equal(await page.locator('pre mark').count(), 0);
  await page.locator('.plot .u-over').first().click();
  await see(page, 'The log of load');
  const logs = await page.locator('pre:has(mark)').allInnerTexts();
  assert.match(logs[0], /<b>lost<\/b>\s+at 5 s\s+\+9.0 asks again/);
  assert.match(logs[1], /ops\/s: 9\s+at 5 s/);
}));

test('each fault of an event is shaded in the lanes of its victims', () => withPage(async (page, server) => {
  server.answers['/api/trials/0000000a'].faults = [
    { kind: 'isolate', victims: ['m1'], from_s: 0, to_s: 1 },
    { kind: 'pause', victims: ['m2'], from_s: 1, to_s: 2 },
    { kind: 'crash', victims: ['m1'], from_s: 2, to_s: 3 },
  ];
  await visit(page, 'trials/0000000a');
  await see(page, 'hit by isolate, crash');
  assert.equal(await page.locator('.lane', { hasText: 'hit by' }).locator('.hit').count(), 2);
}));

test('all rows share one axis: they line up, follow one pointer, and zoom together', () => withPage(async (page) => {
  await visit(page, 'trials/0000000a');
  await page.getByRole('img', { name: 'Time axis: -2 s' }).waitFor();
  assert.match(await page.locator('.timeline').innerText(), /Retries.*ReportBlocks.*m1/s);
  const boxes = await page.locator('.u-over, .shades').evaluateAll((all) => all.map((one) => one.getBoundingClientRect()).map(({ left, width }) => `${Math.round(left)} ${Math.round(width)}`));
  assert.ok(boxes.length > 4 && new Set(boxes).size === 1, String(boxes));
  const { x, y, width } = await page.locator('.plot .u-over').first().boundingBox();
  await page.mouse.move(x + width / 2, y + 5);
  await see(page, '7 retries/s, control 1');
  assert.doesNotMatch(await page.locator('.timeline').innerText(), /up to/);
  await page.mouse.down();
  await page.mouse.move(x + 0.75 * width, y + 5, { steps: 3 });
  await page.mouse.up();
  await page.getByRole('img', { name: /Time axis: 5(\.5)? s/ }).waitFor();
  assert.equal(await page.locator('pre mark').count(), 0, 'a drag opens no logs');
  await page.getByRole('button', { name: 'Show the whole trial' }).click();
  await page.getByRole('img', { name: 'Time axis: -2 s' }).waitFor();
}));
