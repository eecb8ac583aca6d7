// From a choice in the dialog to hosts that run the version; then one whose files have vanished, a frame
// that Git narrows, and the way out of the hold. Settings besides those of ui.mjs: REPOSITORY.
import assert from 'node:assert/strict';
import {
  DESKTOP,
  examine,
  openBrowser,
  openFleetDetails,
  PHONE,
  problems,
  settings,
} from './browser.mjs';
import { commit } from './repository.mjs';

const { browser, page } = await openBrowser();
page.setDefaultTimeout(60_000);
const dialog = page.getByRole('dialog');

/** @param {string} name */
const button = (name) => page.getByRole('button', { name, exact: true });

/** @param {string | RegExp} text */
const shows = (text) => page.getByText(text).filter({ visible: true }).first().waitFor();

/** @param {string} path */
const open = (path) => page.goto(`${settings.baseUrl}${path}`);

/** @param {string} version */
async function choose(version) {
  await dialog.getByRole('radio', { name: new RegExp(`^${version}`) }).check();
  await dialog.getByLabel(/^Reason/).fill('it mends a leak');
  await button('Update 3 collectors').click();
  await page.waitForURL(/\/rollouts\/./);
}

await open('/fleets/linux-hosts');
await page.getByLabel('Username').fill(settings.username);
await page.getByLabel('Password').fill(settings.password);
await button('Sign in').click();
await button('Choose a version').click();
await shows('Git allows >=0.160.0, <0.170.0');
await shows('2 breaking changes · 1 affecting this fleet');
assert.equal(await dialog.getByRole('radio').count(), 4, 'the releases inside of the frame');
assert.equal(
  await dialog.getByRole('radio', { disabled: true }).count(),
  2,
  'the target, and before it',
);
await examine(page, 'version-dialog');
await page.setViewportSize(PHONE);
await page.emulateMedia({ colorScheme: 'dark' });
await examine(page, 'version-dialog-phone');
await page.setViewportSize(DESKTOP);
await page.emulateMedia({ colorScheme: 'light' });

await choose('0.162.0');
// The fleet's page also links to the host, and stays until the rollout's page has loaded.
await page.locator('a[href*="target="]', { hasText: 'shop-1' }).first().click();
await dialog.locator('[data-status=done]', { hasText: 'Installing' }).waitFor();
await dialog.getByText('Succeeded').first().waitFor();
await examine(page, 'version-steps');
await shows('Completed: 3 of 3 agents succeeded');

await open('/releases/otelcol-contrib/0.170.0');
await shows(/<0\.170\.0/);
await examine(page, 'version-release');

await open('/fleets/linux-hosts');
await openFleetDetails(page);
await shows('0.161.0 → 0.162.0');
await button('Choose a version').click();
await choose('0.163.0');
await open('/fleets/linux-hosts');
await openFleetDetails(page);
await shows(/0\.163\.0 for linux\/amd64 could not be fetched/);

commit('<0.170.0', '<0.163.0');
await shows('The version choice is suspended.');
await examine(page, 'version-hold');
await button('Clear selection').click();
await shows('This is a downgrade.');
await dialog.getByLabel(/^Reason/).fill('Git knows best');
await examine(page, 'version-step-back');
await dialog.getByRole('button', { name: 'Clear selection' }).click();
await shows(/^declared in Git$/);

await browser.close();
assert.deepEqual(problems, []);
