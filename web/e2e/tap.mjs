// Live records of a real collector, from the pipeline graph. ReduceVolumeScenarioTest starts both.
import assert from 'node:assert/strict';
import {
  DESKTOP,
  examine,
  examineThemes,
  openBrowser,
  PHONE,
  problems,
  screenshotFailure,
  settings,
} from './browser.mjs';

const { browser, page, noteSession } = await openBrowser();
page.setDefaultTimeout(60_000);
const dialog = page.getByRole('dialog');
/** @param {string | RegExp} name */
const button = (name) => page.getByRole('button', { name });

async function startByKeyboard() {
  await button(/^receiver file_log\/app/).press('Enter');
  await examine(page, 'tap-graph');
  const open = page
    .getByRole('region', { name: 'Selected component' })
    .getByRole('button', { name: 'Live records of logs' });
  await open.press('Enter');
  await dialog.getByLabel('Host').selectOption({ label: 'web-2' });
  await dialog.getByText(/^The collector restarts/).waitFor();
  await examine(page, 'tap-form');
  await dialog.getByLabel('Before them').check();
  await dialog.getByText(/set spec.temporaryChanges.tapBeforeProcessors/).waitFor();
  assert.ok(await button('Restart and sample').isDisabled());
  await page.keyboard.press('Escape');
  assert.ok(await open.evaluate((element) => element === document.activeElement));
}

async function sample() {
  await page
    .getByRole('group', { name: 'Pipeline graph' })
    .getByRole('button', { name: 'Live records of logs' })
    .click();
  await dialog.getByLabel('Host').selectOption({ label: 'web-2' });
  await button('Restart and sample').click();
  await dialog.getByRole('rowheader', { name: 'app.log' }).waitFor();
  const markup = dialog.locator('summary', { hasText: '<img src=x onerror=alert(1)>' }).first();
  await markup.press('Enter');
  await dialog.getByText('"log.file.name": "access.log"').waitFor();
  assert.equal(await dialog.locator('img').count(), 0);
  await examineThemes(page, 'tap-live');
  await button('Stop').press('Enter');
  await dialog.getByText(/Stopped\.|Finished: /).waitFor();
  await page.setViewportSize(PHONE);
  await examine(page, 'tap-phone');
  assert.ok(
    await dialog
      .getByRole('region', { name: 'Records' })
      .evaluate((list) => list.getBoundingClientRect().right <= 390),
  );
  await page.keyboard.press('Escape');
  await examine(page, 'tap-list');
  await page.setViewportSize(DESKTOP);
}

try {
  await page.goto(`${settings.baseUrl}/fleets/web`);
  await page.getByLabel('Username').fill(settings.username);
  await page.getByLabel('Password').fill(settings.password);
  await button('Sign in').click();
  await button(/^receiver file_log\/app/).waitFor();
  noteSession(true);
  await startByKeyboard();
  await sample();
} catch (error) {
  await screenshotFailure(page);
  throw error;
} finally {
  await browser.close();
}
assert.deepEqual(problems, []);
