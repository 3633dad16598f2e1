// The page in a browser: every screen, every key, what it must not do.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { test } from 'node:test';
import { open, readPage } from './browser.js';
import { at, browser, confirmed, read, see, visit, withPage } from './pages.js';
import { savedPage, synthetic } from './samples.js';
import { story } from './story.js';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const axe = createRequire(import.meta.url).resolve('axe-core/axe.min.js');
const screens = { '': 'down long after', findings: '2 findings', [`findings/${confirmed}`]: 'The line to fix', 'findings/c-000000000002': 'No soak reaches', map: '3 faults', runs: '2 runs', 'runs?of=soaks': '2 trials', 'runs/r2': 'crashed',
  'trials/0000000a': 'Disabled', 'sites/0000000000000001': 'Reached by', health: 'CSnake left out', compare: 'another campaign' };

for (const colorScheme of ['light', 'dark'])
  test(`every screen shows its answer and is accessible, ${colorScheme}`, () => withPage(async (page) => {
    const all = [];
    await page.addScriptTag({ path: axe });
    for (const [path, text] of Object.entries(screens)) {
      await visit(page, path);
      await see(page, text);
      const found = await page.evaluate(async () => (await globalThis.axe.run(document, { resultTypes: ['violations'] })).violations
        .filter((one) => one.impact === 'serious' || one.impact === 'critical').map((one) => `${one.id}: ${one.nodes.slice(0, 3).map((node) => node.html.slice(0, 160)).join(' | ')}`));
      all.push(...found.map((one) => `#/${path}: ${one}`));
    }
    assert.deepEqual(all, []);
  }, story(), { colorScheme, bypassCSP: true }));

test('an outage leads with the line to fix, and blames none that no ablation named', () => withPage(async (page, server) => {
  await see(page, /Permanent failures.*name_node is gone/s);
  await visit(page, `findings/${confirmed}`);
  await read(page, 'The error at src/name_node_stub.cc:9 keeps the outage going');
  assert.match(await page.locator('article').innerText(), /observation window.*cannot occur.*The line to fix.*The extra work.*also needs.*In the logs.*Reproduced in soak trials.*Evidence from the tests/s);
  server.answers[`/api/findings/${confirmed}`].soak.retry = { site: '0000000000000003', kind: 'negation' };
  await page.reload();
  await see(page, /The line to fix.*name_node.cc:40\s*The retry/s);
  server.answers[`/api/findings/${confirmed}`].soak.prevented_by = [];
  await page.reload();
  await see(page, 'These keep occurring');
  assert.doesNotMatch(await page.locator('article').innerText(), /The line to fix/);
}));

test('a project without tests gets its matrix, whose cells lead to their trials, and nothing about tests', () => {
  const answers = story(), overview = answers['/api/overview'], table = { title: 'What soak raft survives', rows: [], lines: [] };
  const cell = { verdict: 'failed', words: 'DOWN in 2 of 2', times: '', trials: ['0000000a', '0000000b'] };
  overview.survival = [{ name: 'raft', table, details: table, matrix: { victims: ['leader', 'follower'], rows: [{ fault: 'crash 96 s', cells: [cell, null] }] } }];
  Object.assign(overview.done, { runs: 0, workloads: 0, workloads_excluded: 0 });
  overview.notices = [];
  return withPage(async (page) => {
    await see(page, 'crash 96 s');
    assert.doesNotMatch(await page.locator('article .lead').innerText(), /test/);
    assert.doesNotMatch(await page.locator('article').innerText(), /What this rests on|lost/);
    await page.getByRole('link', { name: 'DOWN in 2 of 2' }).click();
    await see(page, 'The log was cut.');
  }, answers);
});

test('a trial of some minutes has a time axis without equal labels', () => {
  const answers = story(), trial = answers['/api/trials'].trials.find((one) => one.id === '0000000a');
  trial.timeline = structuredClone(answers[`/api/findings/${confirmed}`].soak.timeline);
  trial.timeline.window_ms = 260_000 / trial.timeline.rates[0].per_second.length;
  answers['/api/trials/0000000a'].to_s = 228;
  return withPage(async (page) => {
    await visit(page, 'trials/0000000a');
    await see(page, 'The log was cut.');
    const labels = (await page.getByRole('img', { name: 'Time axis: ' }).getAttribute('aria-label')).split(': ')[1].split(', ');
    assert.ok(labels.length > 4 && new Set(labels).size === labels.length, String(labels));
  }, answers);
});

test('a trial shows what its verdict rests on', () => withPage(async (page) => {
  await visit(page, 'runs?of=soaks');
  for (const text of ['did not recover', 'ablation', 'without src/name_node.cc:40', '100 → 6', 'settled']) await see(page, text);
  await visit(page, 'trials/0000000a');
  for (const text of ['IsStale(node)', '100 before, 6 after; it did not recover', 'The log was cut.', 'ops/s: 6']) await see(page, text);
}));

test('trials are told in the words of the manual, and a search finds those and the values of the JSON', () => {
  const answers = story(), [first] = answers['/api/trials'].trials;
  const kinds = [['stayed', 'did not recover', {}], ['does not come back', 'failed permanently', { outcome: 'does not come back' }],
    ['not made', 'skipped', { outcome: 'not made' }], ['void', 'invalid', { outcome: 'undecided', void: true }]];
  answers['/api/trials'].trials = kinds.map(([, , fields], i) => ({ ...first, ...fields, id: `0000000${i}` }));
  kinds.forEach((_, i) => (answers[`/api/trials/0000000${i}`] = answers['/api/trials/0000000b']));
  return withPage(async (page) => {
    for (const [i, [value, words]] of kinds.entries()) {
      for (const query of [value, words]) {
        await visit(page, `trials/0000000${i}`);
        await read(page, words);
        assert.doesNotMatch(await page.locator('article').innerText(), new RegExp(`${value}|knock|Watched`, 'i'));
        await visit(page, `runs?of=soaks&q=${encodeURIComponent(`"${query}"`)}`);
        await see(page, '1 trial');
        assert.match(await page.locator('a.row').innerText(), new RegExp(`^${words}\\s+ablation`));
      }
    }
  }, answers);
});

test('a trial and a finding name simulated time, and only if that was their clock', () => withPage(async (page, server) => {
  await visit(page, 'trials/0000000a');
  await see(page, 'It ran in simulated time: 13 s took 0.7 s.');
  for (const [path, text] of [['trials/0000000b', 'settled in another state'], [`findings/${confirmed}`, 'Reproduced in soak trials']]) {
    await visit(page, path);
    await see(page, text);
    assert.doesNotMatch(await page.locator('article').innerText(), /simulated time/);
  }
  const finding = server.answers[`/api/findings/${confirmed}`];
  finding.verdict = 'conditional';
  Object.assign(finding.soak, { clock: 'simulated', condition: { rate: 800, rate_today: 100 } });
  await page.reload();
  await see(page, ', in simulated time');
}));

test('the command of a run can be pasted into a shell', () => withPage(async (page) => {
  await visit(page, 'runs/r2');
  await see(page, `CSNAKE_SPOOL="$(mktemp -d)" REPL_TIMEOUT='3 s' build/blockstore_test`);
}));

test('of a long list only what is seen is in the page, and no screen is longer than the window', () => withPage(async (page) => {
  for (const [path, text] of [['findings', '200 findings'], ['map', '20,000 effects']]) {
    await visit(page, path);
    await see(page, text);
    assert.ok(await page.evaluate(() => document.documentElement.scrollHeight <= innerHeight), path);
    assert.ok(await page.locator('.row').count() < 60);
  }
}, synthetic(20_000)));

test('a search narrows the list, also with a line of a log as it was written', () => withPage(async (page) => {
  await visit(page, 'findings');
  await see(page, '2 findings');
  const search = page.getByLabel('Search the findings');
  await search.fill('namenode -stale');
  await see(page, '1 of 2 findings');
  await search.fill('2027-03-04T11:02:17.123 W [17] report of 4711 blocks failed: no answer within 250 ms');
  await see(page, '1 of 2 findings');
  await search.fill('2027-03-04T11:02:17.123 W [17] the disk is full');
  await see(page, 'No finding fits');
}));

// From the page that `csnake explore --open` shows.
const ways = {
  'three clicks and a reason': async (page) => {
    await page.locator('.row a').first().click();
    await page.locator('form').getByText('Accepted', { exact: true }).click();
    await page.keyboard.type('Version 4 repairs it.');
    await page.getByRole('button', { name: 'Save' }).click();
  },
  'five keys and a reason': async (page) => {
    await page.keyboard.press('Enter');
    await read(page, 'keeps the outage going');
    for (const key of ['t', 'ArrowRight', 'Tab']) await page.keyboard.press(key);
    await page.keyboard.type('Version 4 repairs it.');
    await page.keyboard.press('Control+Enter');
  },
};
for (const [name, way] of Object.entries(ways))
  test(`a finding is decided with ${name}`, () => withPage(async (page, server) => {
    await see(page, 'down long after');
    await page.locator('.row').first().waitFor();
    await way(page);
    await page.getByText('Written to the triage file').waitFor();
    const { state, reason } = server.answers['/api/findings'].findings[0].triage;
    assert.deepEqual([state, reason], ['accepted', 'Version 4 repairs it.']);
  }));

test('a decision is written, and one that was overtaken is not', () => withPage(async (page, server, context) => {
  await visit(page, `findings/${confirmed}`);
  const second = await context.newPage();
  await second.goto(server.url);
  await second.evaluate((to) => { location.hash = `#/findings/${to}`; }, confirmed);
  await read(second, 'keeps the outage going');
  const write = async (one, reason) => {
    await one.locator('form').getByText('Accepted', { exact: true }).click();
    await one.getByLabel('Reason').fill(reason);
    await one.getByRole('button', { name: 'Save' }).click();
  };
  await read(page, 'keeps the outage going');
  await write(page, 'Version 4 repairs it.');
  await page.getByText('Written to the triage file').waitFor();
  await write(second, 'Mine.');
  await second.getByText('Someone else decided in the meantime').waitFor();
  assert.equal(server.answers['/api/findings'].findings[0].triage.reason, 'Version 4 repairs it.');
  await second.getByRole('button', { name: 'Save' }).click();
  await second.getByText('Written to the triage file').waitFor();
  assert.equal(server.answers['/api/findings'].findings[0].triage.reason, 'Mine.');
}));

test('several findings are decided at once', () => withPage(async (page, server) => {
  await visit(page, 'findings');
  await see(page, '2 findings');
  await page.keyboard.press('a');
  await page.keyboard.press('t');
  await page.locator('dialog[open]').getByText('Expected', { exact: true }).click();
  await page.getByLabel('Reason').fill('A load test.');
  await page.getByRole('button', { name: 'Save for 2 findings' }).click();
  await page.getByText('Written to the triage file').waitFor();
  assert.deepEqual(server.answers['/api/findings'].findings.map((row) => row.triage.state), ['expected', 'expected']);
}));

test('news wait until the reader wants them', () => withPage(async (page, server) => {
  await see(page, '1 short trigger keeps');
  server.answers['/api/overview'].verdicts.confirmed = 2;
  server.publish({ running: true, version: '2', phase: 'soak trials' });
  await page.getByText('New results').waitFor();
  await see(page, '1 short trigger keeps');
  await page.keyboard.press('r');
  await see(page, '2 short triggers keep');
}));

test('a hidden tab holds no connection, and learns of news when it is shown', () => withPage(async (page, server) => {
  const hide = (hidden) => page.evaluate((value) => {
    Object.defineProperty(document, 'hidden', { value, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));
  }, hidden);
  server.publish({ running: true, version: '1', phase: 'soak trials' });
  await page.getByRole('region', { name: 'Running now' }).waitFor();
  await hide(true);
  for (let tries = 0; server.streams.size > 0 && tries < 200; tries += 1) await page.waitForTimeout(50);
  assert.equal(server.streams.size, 0);
  server.publish({ running: false, version: '2' });
  await hide(false);
  await page.getByText('New results').waitFor();
}));

test('a running campaign tells how far it is, and its time goes on by itself', () => withPage(async (page, server) => {
  await see(page, '1 short trigger keeps');
  server.publish({ running: true, version: '1', phase: 'soak trials', done: 12, total: 48, elapsed_ms: 61_000, remaining_ms: 179_000, trying: 'soak writers: delay in NameNode::ApplyReport', finding: confirmed });
  const running = page.getByRole('region', { name: 'Running now' });
  for (const text of ['Running: soak trials', '12 of 48', 'Soak writers: delay in NameNode::ApplyReport', 'keeps the outage going']) await running.getByText(text).waitFor();
  const times = async () => (await running.locator('.time').innerText()).match(/^for 1 min (\d\d) s, about 2 min (\d\d) s left$/).slice(1).map(Number);
  const [elapsed, remaining] = await times();
  await page.waitForTimeout(1500);
  const [later, less] = await times();
  assert.ok(later > elapsed && less < remaining, `${elapsed} => ${later}, ${remaining} => ${less}`);
  await visit(page, 'findings');
  await see(page, 'Tried now');
  server.publish({ running: false, version: '1' });
  await visit(page, '');
  await see(page, '1 short trigger keeps');
  assert.equal(await running.count(), 0);
}));

test('a campaign is compared with the baseline, and with another one', () => withPage(async (page) => {
  await visit(page, 'compare');
  await see(page, 'This campaign beside the baseline file');
  const groups = () => page.locator('main section').evaluateAll((all) => Object.fromEntries(all.map((one) => [one.querySelector('h2').firstChild.textContent.trim(), Number(one.querySelector('h2 span').textContent)])));
  assert.deepEqual(await groups(), { New: 1, Repaired: 1, 'Not checked': 0, Known: 1 });
  const answers = story(), there = { campaign: 'blockstore, seed 2', clusters: [{ ...answers[`/api/findings/${confirmed}`], verdict: 'plausible' }, { ...answers[`/api/findings/${confirmed}`], id: 'c-00000000000f', story: 'A loop that only they know' }] };
  const give = (text) => page.locator('input[type=file]').setInputFiles({ name: 'march.json', mimeType: 'application/json', buffer: Buffer.from(text) });
  await give(JSON.stringify(there));
  await see(page, 'This campaign beside march.json');
  assert.deepEqual(await groups(), { 'Only in this campaign': 1, 'Only in march.json': 1, 'In both': 1 });
  await see(page, 'There: plausible');
  await see(page, 'A loop that only they know');
  await give('{}');
  await see(page, 'march.json cannot be read as findings');
}));

test('the matrices of two campaigns stand side by side, with the same rows and columns', () => {
  const answers = story(), table = { title: 'What soak raft survives', rows: [], lines: [] };
  const soak = (victims, rows) => ({ name: 'raft', table, details: table, matrix: { victims, rows } });
  const ok = (times) => ({ verdict: 'recovered', words: 'ok', times, trials: ['0000000a'] });
  answers['/api/overview'].survival = [soak(['leader'], [{ fault: 'crash 6.0 s', cells: [ok('6.0 s / <1 s')] }])];
  const there = { clusters: [], survival: [soak(['m3', 'leader'], [{ fault: 'pause 6.0 s', cells: [ok('<1 s / <1 s'), null] }, { fault: 'crash 6.0 s', cells: [null, ok('1.0 s / <1 s')] }])] };
  return withPage(async (page) => {
    await visit(page, 'compare');
    const give = (stored) => page.locator('input[type=file]').setInputFiles({ name: 'old.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(stored)) });
    await give(there);
    await see(page, 'pause 6.0 s');
    const cells = await page.locator('.pair table').evaluateAll((tables) => tables.map((one) => [...one.rows].map((row) => [...row.cells].map((cell) => cell.innerText.trim()).join('|'))));
    assert.deepEqual(cells, [['fault|leader|m3', 'crash 6.0 s|ok 1.0 s / <1 s|not tried', 'pause 6.0 s|not tried|ok <1 s / <1 s'], ['fault|leader|m3', 'crash 6.0 s|ok 6.0 s / <1 s|not tried', 'pause 6.0 s|not tried|not tried']]);
    assert.equal(await page.locator('.pair a').count(), 1, 'only this campaign has pages for its trials');
    await give({ clusters: [], survival: [{ name: 'raft', table }] });
    await see(page, 'old.json has soaks without a matrix');
  }, answers);
});

test('a finding, the map and a site show the sustaining loop, with its proved arrows and its stress', () => withPage(async (page, server) => {
  for (const path of [`findings/${confirmed}`, 'map', 'sites/0000000000000001']) {
    await visit(page, path);
    await page.reload();
    const loop = page.getByRole('figure', { name: 'The sustaining loop' });
    assert.match(await loop.innerText(), /Trigger.*Error.*Repeated work.*1 Shown by an experiment.*2 Shown by an experiment.*3 Observed.*This stress stays after the trigger: a rate of 800/s, path);
    assert.deepEqual(await loop.locator('.arrow').evaluateAll((all) => all.map((one) => getComputedStyle(one).borderBottomStyle)), ['solid', 'solid', 'dashed']);
  }
  Object.assign(server.answers['/api/map'], { faults: [], from: [], to: [], type: [], workloads: [], findings: {} });
  await visit(page, 'map');
  await page.reload();
  await see(page, /What sustains each outage.*Repeated work/s);
}));

test('a decision has its history', () => withPage(async (page) => {
  await visit(page, `findings/${confirmed}`);
  const history = page.getByRole('list', { name: 'History of the decision' });
  await history.getByText('Accepted by Ada Lovelace').waitFor();
  assert.match(await history.innerText(), /Mar 3, 2025\s+Open by Ben[\s\S]*Feb 19, 2025\s+Accepted by Ada Lovelace\s+Seen once in February\./);
  assert.doesNotMatch(await history.innerText(), /Not committed yet/);
  await visit(page, 'findings/c-000000000002');
  await history.getByText('Not committed yet').waitFor();
}));

test('text from the program never becomes markup', () => {
  const evil = `</script><img src=x onerror="globalThis.hacked=1"><script>globalThis.hacked=1</script>`;
  const soiled = JSON.parse(JSON.stringify(story()), (key, value) =>
    (['function', 'text', 'reason', 'condition', 'output', 'workload', 'project', 'explanation', 'title', 'symptom', 'round', 'words', 'note', 'log', 'label', 'measured', 'evidence', 'stress', 'place'].includes(key) && typeof value === 'string' ? value + evil : key === 'lines' ? value.map((line) => (typeof line === 'string' ? line + evil : line)) : value));
  return withPage(async (page) => {
    for (const path of Object.keys(screens)) {
      await visit(page, path);
      await page.waitForTimeout(150);
      assert.equal(await page.evaluate(() => globalThis.hacked), undefined, path);
      assert.equal(await page.locator('main img').count(), 0, path);
    }
  }, soiled);
});

test('a saved page works from a file without a network', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'csnake-page-'));
  try {
    const answers = story();
    answers['/api/overview'].read_only = true;
    answers['/api/overview'].project = '</script><b>blockstore';
    writeFileSync(join(folder, 'saved.html'), savedPage(readPage(), answers));
    const { page, wrong, context } = await open(browser, pathToFileURL(join(folder, 'saved.html')).href, { offline: true });
    for (const [path, text] of Object.entries(screens)) {
      await visit(page, path);
      await see(page, text);
    }
    await visit(page, `findings/${confirmed}`);
    await see(page, 'csnake triage set');
    await visit(page, 'sites/0000000000000002');
    await see(page, 'This saved page does not hold');
    assert.deepEqual(wrong, []);
    await context.close();
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test('a crowded map follows the hand, and what was dragged out of sight is drawn again', () => withPage(async (page) => {
  const middleIs = (drawn) => page.waitForFunction((wanted) => {
    const canvas = document.querySelector('canvas');
    return canvas?.getContext('2d').getImageData(canvas.width / 2 - 50, canvas.height / 2 - 50, 100, 100).data.some(Boolean) === wanted;
  }, drawn);
  await visit(page, 'map');
  await middleIs(true);
  await page.keyboard.press('e');
  await page.mouse.move(300, 400);
  await page.mouse.down();
  await page.mouse.move(1250, 400);
  await middleIs(false);
  await page.mouse.move(300, 400);
  await middleIs(true);
}, synthetic(10_000)));
