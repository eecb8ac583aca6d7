// The way of two changes, seen from a terminal and from browsers at the same time: one is approved on a
// phone and aborted, the other one is rolled back. Makes pictures for the documentation.
// Settings besides those of ui.mjs:
//   FLEET, REPOSITORY (the folder that the server reads), MYRCTL (JSON: the command and its arguments;
//   it is signed in already)
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { DESKTOP, examine, openBrowser, PHONE, problems, settings } from './browser.mjs';
import { commit } from './repository.mjs';

/** @typedef {import('playwright-core').Page} Page */

const fleet = process.env.FLEET ?? '';
const [program = '', ...first] = JSON.parse(process.env.MYRCTL ?? '[]');
const SOON = { timeout: 90_000 };

/** @type {string[]} */
const terminal = [];

/**
 * Runs myrctl; what it says is in the terminal as soon as it says it.
 * @param {string[]} args
 * @returns {Promise<number | null>} the exit code
 */
function myrctl(...args) {
  terminal.push(`$ myrctl ${args.join(' ')}`);
  const command = spawn(program, [...first, ...args], { stdio: ['ignore', 'pipe', 'inherit'] });
  command.stdout.on('data', (text) => terminal.push(...String(text).trimEnd().split('\n')));
  return new Promise((resolve) => command.on('close', resolve));
}

/** @param {Page} page @param {string} name */
const button = (page, name) => page.getByRole('button', { name, exact: true });

/** @param {Page} page @param {string} status */
const shows = (page, status) => page.getByText(status, { exact: true }).first().waitFor(SOON);

/**
 * Terminal and browser side by side.
 * @param {Page} page @param {string} name @param {number} firstLine
 */
async function picture(page, name, firstLine = 0) {
  if (!settings.screenshots) return;
  const screen = (await page.screenshot()).toString('base64');
  const paper = await page.context().newPage();
  await paper.setViewportSize({ width: 1600, height: 640 });
  const lines = terminal
    .slice(firstLine)
    .map((line) => line.replaceAll('&', '&amp;').replaceAll('<', '&lt;'));
  await paper.setContent(`<body style="display:flex;gap:16px;margin:16px;background:#dfe5ea">
    <pre style="flex:1;margin:0;padding:16px;border-radius:8px;background:#10181f;color:#d6e2ea;
      font-size:13px;line-height:1.5;white-space:pre-wrap">${lines.join('\n')}</pre>
    <img style="width:960px;border-radius:8px" src="data:image/png;base64,${screen}"></body>`);
  await paper.screenshot({ path: join(settings.screenshots, `${name}.png`) });
  await paper.close();
}

/**
 * Opens the newest rollout of the fleet, which waits for an approval.
 * @param {Page} page
 */
async function openRollout(page) {
  await page.goto(`${settings.baseUrl}/rollouts`);
  await button(page, `Approve ${fleet}`).waitFor(SOON);
  await page.getByRole('link', { name: fleet, exact: true }).click();
  await page.getByRole('heading', { level: 1, name: fleet }).waitFor();
}

const { browser, page } = await openBrowser();
await page.goto(`${settings.baseUrl}/rollouts`);
await page.getByLabel('Username').fill(settings.username);
await page.getByLabel('Password').fill(settings.password);
await page.getByRole('button', { name: 'Sign in', exact: true }).click();
await page.getByRole('heading', { level: 1, name: 'Rollouts' }).waitFor();

commit('gateway.example.com', 'gateway.example.net');
await page.setViewportSize(PHONE);
await openRollout(page);
const watch = myrctl('rollout', 'watch', fleet);
await button(page, 'Approve').click();
const approval = page.getByRole('dialog', { name: /^Approve wave/ });
await approval.getByLabel(/^Reason/).fill('the canary is fine');
await examine(page, 'walk-approve');
await approval.getByRole('button', { name: /^Approve for/ }).click();
await approval.waitFor({ state: 'hidden' });
await shows(page, 'Running');
await examine(page, 'walk-running');
await page.setViewportSize(DESKTOP);
await picture(page, 'walk');
await button(page, 'More').click();
await button(page, 'Abort').click();
const abort = page.getByRole('dialog', { name: `Abort: ${fleet}` });
await abort.getByRole('button', { name: 'Abort', exact: true }).click();
await shows(page, 'Aborted');
assert.equal(await watch, 1, 'an aborted rollout is no success');

commit('gateway.example.net', 'gateway.example.org');
await openRollout(page);
assert.equal(await myrctl('rollout', 'approve', fleet, '--reason=again', '--yes'), 0);
await shows(page, 'Running');
const rollbackLine = terminal.length;
assert.equal(await myrctl('rollout', 'rollback', fleet, '--reason=wrong-gateway', '--yes'), 0);
await page
  .getByText(/^Roll(ing|ed) back$/)
  .first()
  .waitFor(SOON);
await examine(page, 'walk-rolling-back');
assert.equal(await myrctl('wait', 'rollout', fleet, '--for=rolled_back', '--timeout=2m'), 0);
await shows(page, 'Rolled back');
await picture(page, 'walk-rollback', rollbackLine);
await page.goto(`${settings.baseUrl}/agents?fleet=${fleet}`);
await page
  .getByText(/^Runs .*(aborted|rolled back)/)
  .first()
  .waitFor(SOON);
await browser.close();
assert.deepEqual(problems, []);
process.stdout.write(`${terminal.join('\n')}\n`);
