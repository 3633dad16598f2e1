// Every page of every trial and finding in the real campaigns of tests/promises/stored, served by the csnake that CSNAKE_BIN has.
//
// With CSNAKE_PICTURES=FOLDER it also writes a screenshot of each page.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { open } from './browser.js';
import { ask, breaches } from './contract.js';
import { browser, visit } from './pages.js';

const inRepository = (path) => fileURLToPath(new URL(`../../../../${path}`, import.meta.url));
const csnake = join(process.env.CSNAKE_BIN ?? inRepository('build/release/bin'), 'csnake');
const stored = inRepository('tests/promises/stored');

async function withCampaign(name, body) {
  const folder = mkdtempSync(join(tmpdir(), 'csnake-campaign-'));
  copyFileSync(join(stored, 'csnake.yml'), join(folder, 'csnake.yml'));  // The later archives replace it with their own.
  execFileSync('tar', ['-xzf', join(stored, `${name}.tar.gz`), '-C', folder]);
  const server = spawn(csnake, ['-C', folder, '-q', 'explore', '--read-only'], { stdio: ['ignore', 'pipe', 'inherit'] });
  const ended = once(server, 'close');
  try {
    const [url] = await Promise.race([once(createInterface(server.stdout), 'line'), ended.then(([code]) => assert.fail(`csnake explore ended with ${code}`))]);
    await body(url);
  } finally {
    server.kill('SIGINT');
    await ended;
    rmSync(folder, { recursive: true });
  }
}

// Each page with a selector that matches only once the page has drawn its data.
function pagesOf(answers, hasOutage) {
  const { findings } = answers['/api/findings'], { trials } = answers['/api/trials'];
  const loop = 'figure[aria-label="The sustaining loop"]';
  const sites = new Set(answers['/api/map'].loops.flatMap((one) => one.loop.nodes.flatMap((node) => node.site ?? [])));
  assert.ok(trials.length > 0);
  assert.equal(findings.some((row) => row.soak), hasOutage);
  return [
    ['', 'article table'], ['findings', hasOutage ? '.row' : ':text("Nothing found so far")'], ['map', hasOutage ? loop : ':text("no outage or cycle")'],
    ['runs?of=soaks', 'a.row'], ['health', 'article'], ['compare', '.drop'],
    ...findings.map((row) => [`findings/${row.id}?outage=${row.outage ?? 0}`, row.soak ? `article:has(${loop}) .plot canvas` : '.loop svg']),
    ...[...sites].map((site) => [`sites/${site}`, loop]),
    ...trials.map((trial) => [`trials/${trial.id}`, trial.outcome === 'not made' ? 'h2:text("Over time")' : '.plot canvas']),
  ];
}

// The outage of links.tar.gz has too few repeats for the sequential test, so it is no finding.
for (const [name, hasOutage] of Object.entries({ campaign: true, clocks: true, links: false, rebuilt: true }))
  test(`every page of ${name}.tar.gz is drawn without a script error`, () => withCampaign(name, async (url) => {
    const answers = await ask(url);
    assert.deepEqual(breaches(answers), []);
    const { page, wrong, context } = await open(browser, url);
    for (const [path, drawn] of pagesOf(answers, hasOutage)) {
      await visit(page, 'nowhere');  // The page before must not pass for this one.
      await page.getByText('There is no such screen').waitFor();
      await visit(page, path);
      await page.locator(`main ${drawn}`).first().waitFor({ timeout: 60_000 }).catch(() => wrong.push(`${drawn} is missing`));
      assert.deepEqual(wrong, [], `#/${path}`);
      assert.doesNotMatch(await page.locator('main').innerText(), /\b(undefined|NaN)\b/, `#/${path}`);
      if (!path.startsWith('trials/')) assert.doesNotMatch(await page.locator('main').innerText(), /`|@\d/, `#/${path} has no backquotes or internal forms`);
      if (process.env.CSNAKE_PICTURES) await page.screenshot({ path: join(process.env.CSNAKE_PICTURES, `${name}-${path.replace(/\W+/g, '-')}.png`), fullPage: true });
    }
    await context.close();
  }));
