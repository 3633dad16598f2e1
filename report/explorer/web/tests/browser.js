// browser.js — Debian's Chromium, without a network of its own.
import { existsSync, readFileSync } from 'node:fs';
import { chromium } from 'playwright-core';

const program = [process.env.CHROMIUM, '/usr/bin/chromium', '/usr/bin/google-chrome'].find((path) => path && existsSync(path));
export const pagePath = new URL('../dist/index.html', import.meta.url);

export function readPage() {
  if (!existsSync(pagePath)) throw new Error('The page is not built. Run: npm run build');
  return readFileSync(pagePath, 'utf8');
}

export function launch() {
  if (!program) throw new Error('Chromium is missing. Debian: apt-get install chromium; or set CHROMIUM to its path');
  return chromium.launch({
    timeout: 180_000,
    executablePath: program,
    args: ['--no-sandbox', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-component-update', '--disable-sync'],
  });
}

// A page that collects what must not happen: errors on its console, and requests to anywhere but its own server.
export async function open(browser, url, options = {}) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 }, ...options });
  context.setDefaultTimeout(180_000);  // A busy machine is no defect of the page.
  const page = await context.newPage();
  const wrong = [];
  page.on('console', (message) => { if (message.type() === 'error') wrong.push(message.text()); });
  page.on('pageerror', (error) => wrong.push(String(error)));
  page.on('request', (request) => { if (!request.url().startsWith(new URL(url).origin) && !/^(data|blob|file):/.test(request.url())) wrong.push(`request to ${request.url()}`); });
  await page.goto(url);
  await page.locator('main > *').first().waitFor();
  return { page, wrong, context };
}
