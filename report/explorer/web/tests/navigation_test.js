// Getting around: what an address keeps, what fits a window, and what a search finds.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { around, boxOfDot, outside, take } from '../src/map/labels.ts';
import { at, confirmed, see, visit, withPage } from './pages.js';
import { story } from './story.js';

const trial = '/api/trials/0000000a';

test('a click on the chart shows the logs beside it, and the address keeps the moment, the zoom and the open logs', () => {
  const answers = story(), { lanes } = answers[trial];
  lanes.push(...['m2', 'm3', 'm4', 'm5', 'm6', 'm7'].map((name) => ({ ...lanes[0], name })));
  return withPage(async (page) => {
    await visit(page, 'trials/0000000a');
    const plot = page.locator('.plot .u-over').first(), { x, y, width } = await plot.boundingBox();
    await page.mouse.move(x + width / 2, y + 5);
    await page.mouse.down();
    await page.mouse.move(x + 0.75 * width, y + 5, { steps: 3 });
    await page.mouse.up();
    await page.getByRole('button', { name: 'Show the whole trial' }).waitFor();
    await plot.click();
    await page.getByRole('checkbox', { name: 'load' }).uncheck();
    const chart = await plot.boundingBox(), logs = await page.getByRole('region', { name: 'Logs' }).boundingBox();
    assert.ok(chart.y > 48 && chart.y + chart.height < logs.y && logs.y + logs.height <= 801, JSON.stringify({ chart, logs }));
    const isKept = async () => {
      await page.getByRole('img', { name: /Time axis: 5(\.5)? s/ }).waitFor();
      await see(page, /The log of m1.*at 6.[78] s/s);
      assert.equal(await page.getByText('The log of load').count(), 0);
    };
    await page.reload();
    await isKept();
    await page.getByRole('link', { name: 'Left out' }).click();
    await see(page, 'CSnake left out');
    await page.goBack();
    await isKept();
    await page.getByRole('slider').press('End');
    await see(page, 'at 12 s');
    assert.match(await at(page), /at=12\b/);
    await page.getByRole('button', { name: 'Close the logs' }).click();
    assert.equal(await page.locator('pre mark').count(), 0);
  }, answers);
});

test('the way back to a list keeps its search, and a reload keeps a comparison', () => withPage(async (page) => {
  for (const [list, query, count] of [['findings', 'q=-stale', '1 of 2 findings'], ['runs', 'of=soaks&q=restart', '1 trial']]) {
    await visit(page, `${list}?${query}`);
    await see(page, count);
    await page.keyboard.press('Enter');
    await page.locator('article h1').waitFor();
    await page.keyboard.press('u');
    await see(page, count);
    assert.equal(await at(page), `#/${list}?${query}`);
  }
  await visit(page, 'compare');
  await page.locator('input[type=file]').setInputFiles({ name: 'march.json', mimeType: 'application/json', buffer: Buffer.from('{"clusters": []}') });
  await see(page, 'beside march.json');
  await page.reload();
  await see(page, 'beside march.json');
}));

test('the matrix names its untried cells, and opens all that was not tried', () => {
  const answers = story(), overview = answers['/api/overview'];
  const lines = [{ label: 'not tried', text: 'join, kill, stop and 1 more; `csnake status` says where and why' }, { label: 'left', text: 'see `csnake soak`' }];
  const table = { title: 'What soak raft survives', rows: [], lines }, matrix = { victims: ['leader'], rows: [{ fault: 'crash 96 s', cells: [null] }] };
  overview.survival = [{ name: 'raft', table, details: table, matrix, not_tried: [{ what: ['join', 'kill', 'stop', 'full disk'], servers: ['m1'], why: 'it has no `data`' }] }];
  overview.notices[0].text = 'Run `csnake doctor`.';
  return withPage(async (page) => {
    await page.getByText('join, kill, stop and 1 more').click();
    const text = await page.locator('main').innerText();
    assert.match(text, /crash 96 s\s+not tried.*not tried: nothing is known.*join, kill, stop, full disk of m1: it has no data/s);
    assert.doesNotMatch(text, /`|csnake status/);
  }, answers);
});

test('Enter opens the highlighted row, and a narrow list has the length of a trigger and the downtime', () => {
  const answers = story(), [, second] = answers['/api/trials'].trials;
  Object.assign(second, { unavailable_ms: 4200, trigger: { ms: 96_000, event: 'crash of the follower that was the leader before the last election' } });
  return withPage(async (page) => {
    await visit(page, 'runs?of=soaks');
    const rows = page.locator('a.row');
    assert.match(await rows.last().innerText(), /for 96 s.*4.2 s/s);
    assert.ok(await rows.last().locator('.trigger').evaluate((one) => one.scrollWidth <= one.clientWidth), 'the length is not cut');
    await rows.last().focus();
    assert.match(await page.locator('.current').innerText(), /96 s/);
    for (const key of ['k', 'Enter']) await page.keyboard.press(key);
    await page.locator('article h1').waitFor();
    assert.equal(await at(page), '#/trials/0000000a');
  }, answers, { viewport: { width: 800, height: 800 } });
});

test('a search on the map lists its matches, also for a place as the page prints it', () => withPage(async (page) => {
  await visit(page, 'map');
  await page.getByLabel('Find or hide faults').fill('name_node.cc:40');
  await page.getByRole('region', { name: 'Matches' }).getByRole('button', { name: 'CheckReplicas' }).click();
  await see(page, /1 match.*IsStale\(node\) answers true/s);
}));

test('a name on the map covers no dot: it moves aside, or out of its component', () => {
  const dot = { x: 0, y: 0, size: 4 }, dotsAt = (...places) => [dot, ...places.map(([x, y]) => ({ x, y, size: 4 }))].map(boxOfDot);
  assert.ok(take(around(dot, 100), dotsAt([30, 0])).right < 0);
  const crowded = dotsAt([30, 0], [-30, 0], [0, 15], [0, -15]);
  assert.equal(take(around(dot, 100), crowded), undefined);
  const [first, second] = [1, 2].map(() => take(outside(dot, { x: 0, y: 0, size: 40 }, 100), crowded));
  assert.ok(first.left > 40 && second.bottom <= first.top);
});

test('a link begins at the top, Back returns to its place, and a finding fits 900 pixels without internal forms', () => {
  const answers = story(), finding = answers[`/api/findings/${confirmed}`];
  finding.refused[0].because = ['errno@0 == 1', '@0.2 == 1'];
  return withPage(async (page) => {
    await visit(page, `findings/${confirmed}`);
    await see(page, 'errno == 1 contradicts … == 1');
    const lines = await page.locator('.steps .name a, .steps code').evaluateAll((all) => all.flatMap((one) => [...one.childNodes]).filter((node) => node instanceof Text && node.length > 0).map((node) => {
      const range = document.createRange();
      range.selectNode(node);
      return range.getClientRects().length;
    }));
    assert.deepEqual([...new Set(lines)], [1], 'no part of a name or a place is broken');
    assert.ok(await page.locator('.steps').evaluate((one) => one.scrollWidth <= one.clientWidth));
    await page.evaluate(() => scrollTo(0, 700));
    await visit(page, 'findings/c-000000000002');
    await see(page, 'No soak reaches');
    assert.equal(await page.evaluate(() => scrollY), 0);
    await page.goBack();
    await page.waitForFunction(() => scrollY === 700, undefined, { timeout: 20_000 });
  }, answers, { viewport: { width: 900, height: 600 } });
});

test('a chart takes the ink of the theme when the system turns dark', () => withPage(async (page) => {
  const hasInk = (red) => page.waitForFunction((wanted) => {
    const canvas = document.querySelector('.plot canvas');
    return canvas?.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data.some((value, i, all) => i % 4 === 0 && Math.abs(value - wanted) < 3 && all[i + 3] > 200);
  }, red, { timeout: 20_000 });
  await visit(page, `findings/${confirmed}`);
  await hasInk(0x1c);
  await page.emulateMedia({ colorScheme: 'dark' });
  await hasInk(0xec);
}, story(), { colorScheme: 'light' }));
