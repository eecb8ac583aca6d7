// The page of a rollout whose canary gets HTTP 401. DataFlowUiScenarioTest starts the server and
// two real collectors, and makes the change.
import assert from 'node:assert/strict';
import {
  DESKTOP,
  examine,
  openBrowser,
  PHONE,
  problems,
  screenshotFailure,
  settings,
} from './browser.mjs';

const { browser, page } = await openBrowser();
page.setDefaultTimeout(120_000);

const state = page.getByRole('region', { name: 'State', exact: true });
const rollBack = { name: 'Roll back', exact: true };

try {
  await page.goto(`${settings.baseUrl}/rollouts`);
  await page.getByLabel('Username').fill(settings.username);
  await page.getByLabel('Password').fill(settings.password);
  await page.getByRole('button', { name: 'Sign in' }).click();
  await page.getByRole('link', { name: 'edge', exact: true }).click();

  await state.getByText(/^otlp_http\/gateway.*401/).waitFor();
  await state.getByText(/^First seen .* on edge-berlin-0[12] in wave 1/).waitFor();
  await state.getByText(/^1 agent still has the change: edge-berlin-0[12]$/).waitFor();
  await state.getByRole('img', { name: /^Canary against control.*Unchanged agents: 0/ }).waitFor();
  await page.getByText('1 added, 1 removed').waitFor();
  await examine(page, 'verdict');
  const stated = page.getByText(/otlp_http\/gateway.*401/).filter({ visible: true });
  assert.equal(await stated.count(), 1, 'the page states the failure once');
  await state
    .getByRole('list', { name: 'Next step' })
    .getByRole('button', { name: 'Undo…' })
    .waitFor();

  const policy = page.getByRole('region', { name: 'Rollout policy', exact: true });
  assert.equal(await policy.count(), 0, 'the panels that do not explain the verdict are closed');
  const height = await page.evaluate(() => document.documentElement.scrollHeight);
  assert.ok(height < 1200, `the page is ${height} px high`);
  await page.getByRole('region', { name: 'Waves', exact: true }).getByRole('link').first().click();
  await page.getByRole('region', { name: 'Agents', exact: true }).getByRole('table').waitFor();
  await policy.waitFor();

  await page.emulateMedia({ colorScheme: 'dark' });
  await page.setViewportSize(PHONE);
  await state.getByText('Values', { exact: true }).click();
  await examine(page, 'verdict-phone-dark');
  await page.emulateMedia({ colorScheme: 'light' });
  await page.setViewportSize(DESKTOP);

  await state.getByRole('button', { name: 'More' }).click();
  await state.getByRole('button', { name: 'Abort', exact: true }).click();
  await page.getByRole('dialog', { name: 'Abort: edge' }).waitFor();
  await page.keyboard.press('Escape');

  await state.getByRole('button', { name: 'Undo…' }).click();
  await page.getByRole('button', { name: 'Roll back instead…' }).click();
  await page
    .getByRole('dialog', { name: 'Roll back edge' })
    .getByText('1 added, 1 removed')
    .waitFor();
  await page.getByRole('dialog').getByRole('button', rollBack).click();
  await state.getByText(/^Rolled back/).waitFor();
  await examine(page, 'verdict-rolled-back');
} catch (error) {
  await screenshotFailure(page);
  throw error;
} finally {
  await browser.close();
}
assert.deepEqual(problems, []);
