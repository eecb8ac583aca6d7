// Examines a held commit, and the fleet that it is held before. The argument is the commit's hash.
// Needs the state that PromotionScenarioTest prepares, and the settings of browser.mjs.
import assert from 'node:assert/strict';
import { examine, examineVariants, openBrowser, problems, settings } from './browser.mjs';

const { browser, page } = await openBrowser();
page.setDefaultTimeout(180_000);

/** @param {string} name */
const region = (name) => page.getByRole('region', { name, exact: true });

/** @param {string} name */
async function examineAll(name) {
  await page.locator('[aria-busy="true"]').first().waitFor({ state: 'detached' });
  await examineVariants(page, name);
}

await page.goto(`${settings.baseUrl}/commits/${process.argv[2]}`);
await page.getByLabel('Username').fill(settings.username);
await page.getByLabel('Password').fill(settings.password);
await page.getByRole('button', { name: 'Sign in', exact: true }).click();
await region('web-production').getByText('Stopped', { exact: true }).waitFor();
await region('Fleets').getByRole('button', { name: 'Undo…' }).waitFor();
await examineAll('stages-commit');

await region('web-production').getByRole('link', { name: 'web-production' }).click();
await region('Revision')
  .getByText(/behind, because .*web-staging/)
  .waitFor();
await examineAll('stages-fleet');

const undo = await page.getByRole('button', { name: 'Undo…' }).boundingBox();
assert.ok(undo && undo.y < 600, 'the question is on the first screen');
const height = await page.evaluate(() => document.documentElement.scrollHeight);
assert.ok(height < 1800, `the page is ${height} px high`);

await page.getByRole('button', { name: 'More', exact: true }).click();
await page.getByRole('button', { name: 'Promote waiting commits…' }).click();
await page.getByRole('dialog').getByText('Ship the failed change to web-production').waitFor();
await page.getByRole('dialog').getByText('web-staging').first().waitFor();
await examine(page, 'stages-skip');

await page.goto(`${settings.baseUrl}/status`);
await page
  .getByRole('row', { name: /^web-production .* behind/ })
  .getByRole('button')
  .first()
  .click();
await page.getByRole('dialog').getByText('web-staging').first().waitFor();
await examine(page, 'stages-status');

await browser.close();
assert.deepEqual(problems, []);
