// From the overview to a running revert in three clicks; then the pin, the unpin and a restart.
// Needs the repository that RevertBrowserScenarioTest prepares, and the settings of browser.mjs.
import assert from 'node:assert/strict';
import { examine, examineVariants, openBrowser, problems, settings } from './browser.mjs';

const { browser, page } = await openBrowser();
page.setDefaultTimeout(60_000);

/** @param {string} name */
const button = (name) => page.getByRole('button', { name, exact: true });
const dialog = page.getByRole('dialog');
const pin = page.getByRole('region', { name: 'Pin', exact: true });

await page.goto(settings.baseUrl);
await page.getByLabel('Username').fill(settings.username);
await page.getByLabel('Password').fill(settings.password);
await button('Sign in').click();

await page
  .getByRole('region', { name: 'Fleets', exact: true })
  .getByRole('link', { name: 'linux-hosts', exact: true })
  .click();
await button('Revert…').click();
await dialog
  .getByText(/-\s+endpoint: .*env:GATEWAY/)
  .first()
  .waitFor();
await dialog.getByLabel(/^Reason/).fill('the gateway rejects the data');
await examineVariants(page, 'revert-dialog');
await dialog.getByRole('button', { name: /^Revert \d+ agents?$/ }).click();

await page.getByRole('heading', { level: 1, name: /^linux-hosts: Revert to \w{7}$/ }).waitFor();
await pin.getByText(/^git revert /).waitFor();
await examineVariants(page, 'revert-rollout');

await page.goto(`${settings.baseUrl}/fleets/linux-hosts`);
await pin.getByRole('button', { name: 'Unpin…' }).click();
await examine(page, 'revert-unpin');
await dialog.getByRole('button', { name: 'Unpin', exact: true }).click();
await pin.waitFor({ state: 'detached' });

await page.goto(`${settings.baseUrl}/fleets/windows-hosts`);
await page.getByRole('region', { name: 'Rollout policy', exact: true }).waitFor();
await button('Restart…').click();
await dialog.getByLabel(/^Reason/).fill('rotate the gateway key');
await examine(page, 'restart-dialog');
await button('Restart in waves').click();
const title = page.getByRole('heading', { level: 1, name: 'windows-hosts: Restart' });
const open = dialog.getByRole('link', { name: 'Open the rollout' });
await title.or(open).waitFor();
if (await open.isVisible()) await open.click();
await title.waitFor();
await examine(page, 'restart-rollout');

await page.goto(`${settings.baseUrl}/rollouts/${process.env.FINISHED}`);
await page.getByText('Newly needed on the hosts of linux-hosts.').waitFor();
await button('Revert…').waitFor();
await examine(page, 'revert-finished');

await browser.close();
assert.deepEqual(problems, []);
