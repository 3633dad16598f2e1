// pages.js — what the tests of the page share: one browser for a file of tests, a page for each test.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { launch, open, readPage } from './browser.js';
import { serve } from './server.js';
import { story } from './story.js';

export const confirmed = 'c-000000000001';
export let browser;
before(async () => { browser = await launch(); });
after(() => browser.close());

// Calls `body` with a page that shows `answers`; it must neither write errors to its console nor ask anybody else.
export async function withPage(body, answers = story(), options = {}) {
  const server = await serve(readPage(), answers);
  const { page, wrong, context } = await open(browser, server.url, options);
  try {
    await body(page, server, context);
    assert.deepEqual(wrong, []);
  } finally {
    await context.close();
    server.close();
  }
}
export const visit = (page, path) => page.evaluate((to) => { location.hash = `#/${to}`; }, path);
export const read = (page, title) => page.locator('main h1', { hasText: title }).waitFor({ timeout: 60_000 });  // Of the finding, not its row in the list.
export const see = (page, text) => page.locator('main', { hasText: text }).waitFor({ timeout: 60_000 });
export const at = (page) => page.evaluate(() => location.hash);
