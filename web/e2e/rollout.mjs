// Steers a rollout as somebody on call would: on a phone, and with the keyboard alone.
import assert from 'node:assert/strict';
import { DESKTOP, examineThemes, PHONE, settings } from './browser.mjs';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {import('playwright-core').Locator} Locator */

/** A rollout begins when the server has read the change and rendered it. */
const BEGIN_MILLIS = 60_000;

/**
 * Walks with Tab until the control has the focus, then presses it.
 * @param {Page} page @param {Locator} control
 */
async function pressByKeyboard(page, control) {
  await control.waitFor();
  for (let step = 0; step < 80; step += 1) {
    if (await control.evaluate((element) => element === document.activeElement)) {
      await page.keyboard.press('Enter');
      return;
    }
    await page.keyboard.press('Tab');
  }
  assert.fail(`Tab does not reach ${control}`);
}

/**
 * The state that the page shows now, in both sizes and themes.
 * @param {Page} page @param {string} name
 */
async function examineState(page, name) {
  await page.setViewportSize(DESKTOP);
  await examineThemes(page, `${name}-desktop`);
  await page.setViewportSize(PHONE);
  await examineThemes(page, `${name}-phone`);
}

/** @param {Page} page @param {string} name */
const button = (page, name) => page.getByRole('button', { name, exact: true });

/**
 * Approves, pauses and aborts the rollout of a fleet that waits for an approval.
 * @param {Page} page @param {string} fleet
 * @returns {Promise<string>} the path of its page
 */
export async function steerRollout(page, fleet) {
  await page.setViewportSize(PHONE);
  await page.goto(`${settings.baseUrl}/rollouts`);
  await button(page, `Approve ${fleet}`).waitFor({ timeout: BEGIN_MILLIS });
  await examineState(page, 'rollouts-approval');
  await page.getByRole('link', { name: fleet, exact: true }).click();
  await page.getByRole('heading', { level: 1, name: fleet }).waitFor();
  const path = page.url().slice(settings.baseUrl.length);
  await examineState(page, 'rollout-approval');

  await pressByKeyboard(page, button(page, 'Approve'));
  const approval = page.getByRole('dialog', { name: /^Approve wave/ });
  const approve = approval.getByRole('button', { name: /^Approve for/ });
  await approve.waitFor();
  await examineState(page, 'rollout-approve-dialog');
  await approval.getByLabel(/^Reason/).focus();
  await page.keyboard.type('looked at the change');
  await pressByKeyboard(page, approve);
  await approval.waitFor({ state: 'hidden' });

  await pressByKeyboard(page, button(page, 'Pause'));
  await button(page, 'Resume').waitFor();
  await examineState(page, 'rollout-paused');

  await pressByKeyboard(
    page,
    page.getByRole('main').getByRole('button', { name: 'More', exact: true }),
  );
  await pressByKeyboard(page, button(page, 'Abort'));
  const abort = page.getByRole('dialog', { name: `Abort: ${fleet}` });
  await pressByKeyboard(page, abort.getByRole('button', { name: 'Abort', exact: true }));
  await abort.waitFor({ state: 'hidden' });
  await page.getByText('Aborted', { exact: true }).first().waitFor();
  await page
    .getByText(/looked at the change/)
    .first()
    .waitFor();
  return path;
}
