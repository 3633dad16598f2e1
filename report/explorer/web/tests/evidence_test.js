// The page says what the trials showed, and loses no decision.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { confirmed, see, visit, withPage } from './pages.js';
import { story } from './story.js';

const plausible = 'c-000000000002';
const text = (page) => page.locator('main').innerText();

test('a count names its trigger, and a check that only lost headroom is not caused', () => {
  const answers = story(), finding = answers[`/api/findings/${confirmed}`];
  finding.soak.with_ms = 7000;
  Object.assign(finding.cycles[0].edges[0], { injected_mean: 0, tipping: { fires_at_ms: 9, dose_ms: 1, usual_headroom: 100, least_headroom: 92 } });
  return withPage(async (page) => {
    await visit(page, `findings/${confirmed}`);
    await see(page, /new instances with a trigger of 7(\.0)? s/);
    await page.locator('.passage', { hasText: 'leaves less headroom before' }).waitFor();
  }, answers);
});

test('lost writes are named and found, and a chart has the peak of its own trial', () => {
  const answers = story(), [trial] = answers['/api/trials'].trials;
  Object.assign(trial, { outcome: 'does not come back', verify_failed: true, note: '392 acknowledged writes are lost', health: { before: 10, after: 10, back: false } });
  const [line] = answers[`/api/trials/${trial.id}`].lanes.find((lane) => lane.name === 'm1').lines;
  line.control = [[1, 195]];
  return withPage(async (page) => {
    await visit(page, 'runs?of=soaks&q=acknowledged');
    await page.getByRole('link', { name: 'data lost or wrong' }).click();
    await see(page, 'up to 80 messages/s');
    assert.match(await text(page), /verify found lost or wrong data/);
    assert.doesNotMatch(await text(page), /crashed or hung|it did not recover/);
  }, answers);
});

test('a baseline file without findings is compared by its times', () => {
  const answers = story();
  answers['/api/findings'] = { findings: [], gone: [], baseline: { slower: ['the downtime rose from 4 s to 96 s'], one_sided: [] } };
  return withPage(async (page) => {
    await visit(page, 'compare');
    await see(page, 'rose from 4 s to 96 s');
    assert.doesNotMatch(await text(page), /no baseline file/);
  }, answers);
});

test('the dialog for several findings preselects nothing, and leaves out what a search hides', () => withPage(async (page) => {
  await visit(page, 'findings');
  await see(page, '2 findings');
  await page.keyboard.press('a');
  await page.getByRole('button', { name: 'Decide about 2' }).click();
  await page.getByText('1 of these has a decision').waitFor();
  assert.equal(await page.locator('dialog input:checked').count(), 0);
  assert.ok(await page.getByRole('button', { name: 'Save for 2 findings' }).isDisabled());
  await page.getByRole('button', { name: 'Cancel' }).click();
  await page.getByLabel('Search the findings').fill(confirmed);
  await page.getByRole('button', { name: 'Decide about 1' }).waitFor();
}));

test('an expired decision and a triage file that cannot be read are told', () => withPage(async (page, server) => {
  Object.assign(server.answers[`/api/findings/${plausible}`].triage, { expired: true, expires: '2020-01-31' });
  await visit(page, `findings/${plausible}`);
  await see(page, 'expired after 2020-01-31');
  server.answers['/api/overview'].triage_problem = 'csnake-triage.yml:3: a merge conflict';
  await page.reload();
  await see(page, 'a merge conflict');
  assert.doesNotMatch(await text(page), /Nothing is decided/);
}));

test('a typed reason outlives another screen', () => withPage(async (page) => {
  await visit(page, `findings/${confirmed}`);
  await page.locator('form').getByText('Accepted', { exact: true }).click();
  await page.getByLabel('Reason').fill('half a thought');
  await visit(page, 'health');
  await see(page, 'CSnake left out');
  await visit(page, `findings/${confirmed}`);
  assert.equal(await page.getByLabel('Reason').inputValue(), 'half a thought');
}));
