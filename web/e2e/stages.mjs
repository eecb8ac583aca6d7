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
await region('web-production').getByText('Held', { exact: true }).waitFor();
await examineAll('stages-commit');

await region('web-production').getByRole('link', { name: 'web-production' }).click();
await region('Promotion').getByText('web-staging').waitFor();
await examineAll('stages-fleet');

await page.getByRole('button', { name: 'Skip the wait…' }).click();
await page.getByRole('dialog').getByText('web-staging').waitFor();
await examine(page, 'stages-skip');

await browser.close();
assert.deepEqual(problems, []);
