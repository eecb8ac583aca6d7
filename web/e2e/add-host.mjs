// Adds a host as a person does: fills in the page, copies the command, and watches the host arrive.
// What the clipboard holds goes to COMMAND_FILE, and whoever started this pastes it.
// A server with TLS needs CA_FILE, and TOKEN_FILE for the token that its command asks for.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { examine, openBrowser, problems, settings } from './browser.mjs';

const { COMMAND_FILE: file, HOST_NAME: hostName } = process.env;
assert(file && hostName, 'set COMMAND_FILE and HOST_NAME in the environment');

const { CA_FILE: caFile, TOKEN_FILE: tokenFile, FLEET: fleet } = process.env;

/**
 * Imports the CA for Chromium in a new home directory, and makes it find the server on this machine.
 * @param {string} path
 */
function trusting(path) {
  process.env.HOME = mkdtempSync(`${file}-home-`);
  const store = `${process.env.HOME}/.pki/nssdb`;
  mkdirSync(store, { recursive: true });
  execFileSync('certutil', ['-d', `sql:${store}`, '-A', '-t', 'C,,', '-n', 'myriarch', '-i', path]);
  return [
    `--host-resolver-rules=MAP ${new URL(settings.baseUrl).hostname} 127.0.0.1`,
    '--no-proxy-server',
  ];
}

const { browser, page } = await openBrowser(caFile ? trusting(caFile) : []);
page.setDefaultTimeout(300_000);
await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
await page.goto(`${settings.baseUrl}/install`);
await page.getByLabel('Username').fill(settings.username);
await page.getByLabel('Password').fill(settings.password);
await page.getByRole('button', { name: 'Sign in', exact: true }).click();

page.on('request', (request) => {
  if (`${request.url()} ${request.postData()}`.includes('myre_')) {
    problems.push(`the token was sent to ${new URL(request.url()).pathname}`);
  }
});
if (fleet) await page.getByLabel('Expected fleet', { exact: true }).selectOption(fleet);
await page.getByLabel('Site type').fill('edge');
await page.getByLabel('Site ID').fill('0042');
await page.getByRole('button', { name: 'New token' }).click();
await page.getByRole('button', { name: 'Show the command' }).click();
await page.getByRole('button', { name: 'Copy the command' }).click();
writeFileSync(file, await page.evaluate(() => navigator.clipboard.readText()), { mode: 0o600 });
if (tokenFile) {
  await page.getByRole('button', { name: 'Copy the token' }).click();
  const token = await page.evaluate(() => navigator.clipboard.readText());
  writeFileSync(tokenFile, token, { mode: 0o600 });
}
console.log('copied');

const arrivals = page.getByRole('list', { name: 'Connected hosts' });
await arrivals.getByRole('link', { name: hostName }).waitFor();
await arrivals.getByText(`fleet ${fleet ?? 'hosts'}, collector`).waitFor();
await examine(page, 'add-host');
await browser.close();
// The server answers so while it gets the installer ready, and the page waits.
const preparing = /503.*\/install\/commands\)$/;
assert.deepEqual(
  problems.filter((problem) => !preparing.test(problem)),
  [],
);
