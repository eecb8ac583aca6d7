// Reads every page that shows what an agent says, after one has said scripts everywhere, and tries the
// server from the page of another site. Settings as in ui.mjs, and AGENT, the id of that agent.
import assert from 'node:assert/strict';
import { openBrowser, problems, screenshotFailure, settings } from './browser.mjs';

/** @typedef {import('playwright-core').Page} Page */

const MARK = 'data-attack';

/** @param {Page} page @param {string} path */
async function read(page, path) {
  await page.goto(settings.baseUrl + path);
  await page.getByRole('heading', { level: 1 }).waitFor();
  await page.waitForFunction(() => !document.querySelector('[aria-busy="true"]'));
  const found = await page.evaluate((mark) => {
    return {
      element: document.querySelector(`[${mark}]`) !== null,
      ran: 'attacked' in window,
      shown: document.body.textContent?.includes(mark) ?? false,
    };
  }, MARK);
  if (found.element || found.ran) problems.push(`${path}: a text of an agent became a part of it`);
  return found.shown;
}

/** @param {Page} page */
async function tryFromElsewhere(page) {
  const elsewhere = 'http://elsewhere.test/';
  await page.route(elsewhere, (route) =>
    route.fulfill({ contentType: 'text/html', body: '<title>elsewhere</title>' }),
  );
  await page.goto(elsewhere);
  const got = await page.evaluate(async (server) => {
    const read = await fetch(`${server}/api/v1/events/stream`, { credentials: 'include' }).then(
      () => true,
      () => false,
    );
    const spoke = await new Promise((done) => {
      const socket = new WebSocket(`${server.replace('http', 'ws')}/v1/opamp`);
      socket.onopen = () => done(true);
      socket.onerror = () => done(false);
    });
    return { read, spoke };
  }, settings.baseUrl);
  assert.deepEqual(got, { read: false, spoke: false }, 'what the page of another site gets');
}

const { browser, page, noteSession } = await openBrowser();
page.setDefaultTimeout(20_000);
try {
  await page.goto(`${settings.baseUrl}/agents`);
  await page.getByLabel('Username').fill(settings.username);
  await page.getByLabel('Password').fill(settings.password);
  await page.getByRole('button', { name: 'Sign in' }).click();
  await page.getByRole('heading', { level: 1, name: 'Agents' }).waitFor();
  noteSession(true);
  const agent = `/agents/${process.env.AGENT}`;
  const shown = [];
  for (const path of [
    '/',
    '/agents',
    agent,
    `${agent}?tab=config`,
    `${agent}?tab=config&view=diff`,
    `${agent}?tab=config&view=plain`,
    `${agent}?tab=events`,
    `${agent}?tab=components`,
    `${agent}?tab=history`,
    '/audit',
  ]) {
    if (await read(page, path)) shown.push(path);
  }
  assert.ok(shown.includes('/agents') && shown.includes(agent), `shown as text on ${shown}`);
  noteSession(false);
  const before = problems.length;
  await tryFromElsewhere(page);
  problems.length = before; // the browser tells its console that it was refused
} catch (error) {
  problems.push(String(error));
  await screenshotFailure(page);
} finally {
  await browser.close();
}
for (const problem of new Set(problems)) console.error(problem);
process.exitCode = problems.length === 0 ? 0 : 1;
