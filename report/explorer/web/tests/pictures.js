// pictures.js — every screen as a picture, in both themes: node tests/pictures.js ADDRESS FOLDER [WIDTHxHEIGHT [whole]]
//
// ADDRESS: what `csnake explore` prints. `whole`: down to the end of each screen.
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { launch, open } from './browser.js';

const [address, folder, size = '1280x800', whole] = process.argv.slice(2);
const headers = { 'X-CSnake-Token': new URL(address).searchParams.get('token') };
const { findings } = await (await fetch(new URL('/api/findings', address), { headers })).json();
const outage = findings.find((row) => row.verdict === 'confirmed' && row.faults.length > 0) ?? findings[0];
const loop = findings.find((row) => row !== outage && row.verdict === 'plausible');
const screens = {
  overview: '', findings: 'findings', outage: `findings/${outage?.id}`, ...(loop && { loop: `findings/${loop.id}` }), map: `map?finding=${outage?.id}`, runs: 'runs', trials: 'runs?of=soaks',
  health: 'health', compare: 'compare', ...(outage?.faults[0] && { place: `sites/${outage.faults[0].site}` }),
};
mkdirSync(folder, { recursive: true });
const browser = await launch();
const [width, height] = size.split('x').map(Number);
for (const colorScheme of ['light', 'dark']) {
  const { page, wrong } = await open(browser, address, { viewport: { width, height }, colorScheme });
  const picture = async (name) => {
    await page.waitForTimeout(1500);
    await page.screenshot({ path: join(folder, `${name}_${colorScheme}.png`), fullPage: whole !== undefined });
  };
  for (const [name, path] of Object.entries(screens)) {
    await page.evaluate((to) => { location.hash = `#/${to}`; scrollTo(0, 0); }, path);
    await picture(name);
    if (name !== 'runs' && name !== 'trials') continue;
    await page.keyboard.press('Enter');  // The first of the list.
    await picture(name.slice(0, -1));
  }
  if (wrong.length > 0) console.log(wrong);
}
await browser.close();
