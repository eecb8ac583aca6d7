// Adds a host as a person does: fills in the page, copies the command, and watches the host arrive.
// What the clipboard holds goes to COMMAND_FILE, and whoever started this pastes it.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { examine, openBrowser, problems, settings } from './browser.mjs';

const { COMMAND_FILE: file, HOST_NAME: hostName } = process.env;
assert(file && hostName, 'set COMMAND_FILE and HOST_NAME in the environment');

const { browser, page } = await openBrowser();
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
await page.getByLabel('Site type').fill('edge');
await page.getByLabel('Site ID').fill('0042');
await page.getByRole('button', { name: 'New token' }).click();
await page.getByRole('button', { name: 'Show the command' }).click();
await page.getByRole('button', { name: 'Copy the command' }).click();
writeFileSync(file, await page.evaluate(() => navigator.clipboard.readText()), { mode: 0o600 });
console.log('copied');

const arrivals = page.getByRole('list', { name: 'Connected hosts' });
await arrivals.getByRole('link', { name: hostName }).waitFor();
await arrivals.getByText('fleet hosts, collector').waitFor();
await examine(page, 'add-host');
await browser.close();
// The server answers so while it gets the installer ready, and the page waits.
const preparing = /503.*\/install\/commands\)$/;
assert.deepEqual(
  problems.filter((problem) => !preparing.test(problem)),
  [],
);
