// From a finding to its trial, and from a moment of that trial to the logs.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { confirmed, see, visit, withPage } from './pages.js';

test('a finding leads to its trial, where a click opens all logs at that moment', () => withPage(async (page, server) => {
  const brief = { what: 'Health falls.', when: 'It follows a stall.', change: 'Repair the time-out.' };
  Object.assign(server.answers[`/api/findings/${confirmed}`], { brief, trials: ['0000000a'] });
  await visit(page, `findings/${confirmed}`);
  await see(page, 'Repair the time-out');
  await page.getByRole('link', { name: '0000000a' }).click();
  for (const text of ['m1 leader', 'struck by', 'its control', 'up to 80 messages/s']) await see(page, text);
  assert.equal(await page.locator('pre mark').count(), 0);
  await page.locator('.lane svg').first().click();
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
  await see(page, 'struck by isolate, crash');
  assert.equal(await page.locator('.lane:has(.struck) svg').first().locator('rect.hit').count(), 2);
}));
