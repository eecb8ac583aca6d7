// From the overview to the undo of an earlier commit; then the pin, the unpin and a restart.
// Needs the repository that RevertBrowserScenarioTest prepares, and the settings of browser.mjs.
import assert from 'node:assert/strict';
import { examine, examineVariants, openBrowser, problems, settings } from './browser.mjs';

const { browser, page } = await openBrowser();
page.setDefaultTimeout(60_000);

/** @param {string} name */
const button = (name) => page.getByRole('button', { name, exact: true });
const dialog = page.getByRole('dialog');
/** @param {string} name */
const region = (name) => page.getByRole('region', { name, exact: true });
const bad = region('Change history')
  .getByRole('listitem')
  .filter({ has: page.getByRole('link', { name: 'Take the gateway from the environment' }) })
  .first();

await page.goto(settings.baseUrl);
await page.getByLabel('Username').fill(settings.username);
await page.getByLabel('Password').fill(settings.password);
await button('Sign in').click();

await page
  .getByRole('region', { name: 'Fleets', exact: true })
  .getByRole('link', { name: 'linux-hosts', exact: true })
  .click();
await button('More').click();
await button('Undo to a revision…').click();
await dialog.getByText('Loses 1 commit', { exact: true }).waitFor();
await examine(page, 'revert-dialog');
await button('Cancel').click();

await bad.getByRole('link').first().click();
await region('linux-hosts').getByText('In effect', { exact: true }).waitFor();
await button('Undo…').click();
await dialog.getByText('Loses 2 commits', { exact: true }).waitFor();
await dialog.getByRole('heading', { name: /To keep them, use Git instead$/ }).waitFor();
await dialog.getByRole('listitem').getByText('Use another port').waitFor();
await dialog
  .getByText(/-\s+endpoint: .*env:GATEWAY/)
  .first()
  .waitFor();
await dialog.getByLabel(/^Expedite/).check();
await dialog.getByText('may have to wait for:').first().waitFor({ state: 'detached' });
await dialog.getByLabel(/^Reason/).fill('the gateway rejects the data');
await examineVariants(page, 'undo-dialog');
await button('Undo').click();

await page.getByRole('heading', { level: 1, name: 'linux-hosts: Expedited undo' }).waitFor();
await region('State')
  .getByText(/^Completed/)
  .waitFor();
await page.getByRole('list', { name: 'Next step' }).waitFor();
await examineVariants(page, 'undo-rollout');

await page.goto(`${settings.baseUrl}/fleets/linux-hosts`);
await bad.getByText('Undone', { exact: true }).waitFor();
await region('Revision')
  .getByText(/^Running: Initial fleet/)
  .waitFor();
await examine(page, 'undo-fleet');
await button('More').click();
await button('Unpin…').first().click();
await dialog.getByText('Gains 2 commits', { exact: true }).waitFor();
assert.ok(await button('Unpin').isDisabled(), 'an undone commit comes back only with consent');
await dialog.getByLabel(/^Bring back/).check();
await examine(page, 'undo-unpin');
await button('Unpin').click();
await dialog.waitFor({ state: 'detached' });
await page.getByText(/^Pinned.* by /).waitFor({ state: 'detached' });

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
await button('More').click();
await button('Undo to a revision…').waitFor();
await examine(page, 'revert-finished');

await browser.close();
assert.deepEqual(problems, []);
