// The example of docs/operate/edit-a-pipeline.md, by keyboard. EditBrowserScenarioTest starts
// myrctl edit with a real collector, and checks the commit afterwards.
import assert from 'node:assert/strict';
import { appendFileSync } from 'node:fs';
import {
  examine,
  examineVariants,
  openBrowser,
  problems,
  screenshotFailure,
  settings,
} from './browser.mjs';

const { LINES = '', BLUEPRINT = '' } = process.env;
const SECRET_LINES = [
  'renewing lease acme_FAKEq8Zr3LmX0pWv7TkN2bYd9HsG',
  'GET /report?seal=FAKE7hQz2KxV9mRt4LwB8nJc 200',
  'mail from 192.0.2.44',
].join('\n');
const { browser, page } = await openBrowser();
page.setDefaultTimeout(60_000);
const dialog = page.getByRole('dialog');
const records = page.getByRole('list', { name: 'Records' }).and(page.locator('[aria-busy=false]'));
const findings = page.getByRole('region', { name: 'Findings' }).getByRole('listitem');
const steps = page.getByRole('list', { name: 'Steps' }).getByRole('listitem');

/** @param {string | RegExp} name */
const button = (name) => page.getByRole('button', { name, exact: true, disabled: false });
/** @param {string | RegExp} name */
const press = (name) => button(name).press('Enter');
/** @param {string} name */
const field = (name) =>
  records.getByRole('row').filter({ has: page.getByRole('rowheader', { name, exact: true }) });

/** An action's form is complete, and has the focus. */
async function acceptForm() {
  await dialog.locator('input:focus').waitFor();
  await page.keyboard.press('Enter');
  await dialog.waitFor({ state: 'hidden' });
  await records.waitFor();
}

async function paste() {
  await button(/^Paste lines/).waitFor();
  assert.doesNotMatch(page.url(), /token/);
  await examine(page, 'edit-empty');
  await press(/^Paste lines/);
  await dialog.locator('textarea:focus').fill(LINES);
  await press('Preview');
}

async function maskFromTheFinding() {
  const finding = findings.filter({ hasText: 'look like email addresses' });
  await finding.waitFor();
  await examine(page, 'edit-finding');
  await finding.getByRole('button', { name: 'Mask email addresses' }).press('Enter');
  await finding.waitFor({ state: 'hidden' });
  await press(/^Undo/);
  await finding.waitFor();
}

async function parseDropAndMask() {
  await press('Parse JSON');
  await acceptForm();
  await field('body.user.email').locator('ins', { hasText: 'ada@example.com' }).waitFor();

  await button(/order placed/).press('ArrowDown');
  await page.keyboard.press('Enter');
  await field('body.path').getByText('/health').waitFor();
  await press('Drop lines like this');
  await examine(page, 'edit-form');
  await acceptForm();
  await page.getByText('5 → 3 −40 %').waitFor();

  await press(/order placed/);
  await press('Actions for body.user.email');
  await press('Mask this field');
  await acceptForm();
  await field('body.user.email').locator('ins', { hasText: '****' }).waitFor();
  await page
    .getByText(/GB → .* GB/)
    .first()
    .waitFor();
  await examineVariants(page, 'edit-preview');

  await page.getByLabel('Dropped (2)').press('Space');
  await page.getByText('1–2 of 2').waitFor();
  assert.equal(await records.getByRole('button', { name: /^dropped.*\/health/ }).count(), 2);
}

/** A token that `mask` does not know gets a pattern, which extends the mask of the field. */
async function maskAPossibleSecret() {
  await press('Load records');
  await dialog.locator('textarea:focus').fill(SECRET_LINES);
  await press('Preview');
  const finding = findings.filter({ hasText: 'patterns=lease' });
  await finding.waitFor();
  await examineVariants(page, 'edit-secrets');
  const count = await steps.count();
  await finding.getByRole('button', { name: 'Mask this pattern' }).press('Enter');
  await finding.waitFor({ state: 'hidden' });
  await records.getByText('renewing ****').first().waitFor();
  assert.equal(await steps.count(), count);
  await press(/^Undo/);
  await finding.waitFor();
  await page.getByLabel('Sample', { exact: true }).selectOption({ index: 0 });
  await page.getByText('5 → 3 −40 %').waitFor();
}

async function addAndRemove() {
  await press('Add a step');
  await dialog.locator('input:focus').fill('drop');
  await examine(page, 'edit-catalogue');
  await dialog.getByRole('button', { name: /^Drop logs by text/ }).press('Enter');
  await dialog.getByLabel('text', { exact: true }).fill('panic');
  await acceptForm();
  await steps.getByRole('button', { name: /1 dropped/ }).press('Enter');
  await press('Remove the step');
  await page.getByText('5 → 3 −40 %').waitFor();
}

async function moveAndUndo() {
  await steps.getByRole('button', { name: /transform\/mask/ }).press('Enter');
  await field('body.user.email').locator('del', { hasText: 'ada@example.com' }).waitFor();
  await press('Settings');
  await examine(page, 'edit-step');
  const index = (await steps.allInnerTexts()).findIndex((text) => text.includes('transform/mask'));
  await press('Move up');
  await steps
    .nth(index - 1)
    .filter({ hasText: 'transform/mask' })
    .waitFor();
  await button('Move up').and(page.locator(':focus')).waitFor();
  await page.keyboard.press('Control+z');
  await steps.nth(index).filter({ hasText: 'transform/mask' }).waitFor();
}

async function editOutsideAndMistype() {
  await press('Edit as YAML');
  appendFileSync(BLUEPRINT, '# Written in another editor.\n');
  await dialog.locator('[data-line]', { hasText: 'Written in another editor' }).waitFor();
  const input = dialog.locator('textarea:focus');
  const lines = (await input.inputValue()).split('\n');
  const index = lines.indexOf('kind: Blueprint');
  await input.fill(lines.with(index, 'kind: Blueprint: x').join('\n'));
  await dialog.getByRole('button', { name: 'Apply' }).press('Enter');
  await dialog.locator(`[data-line="${index + 1}"][data-issue]`).waitFor();
  await examine(page, 'edit-yaml');
  await dialog.getByRole('button', { name: 'Cancel' }).press('Enter');
}

async function save() {
  await page.reload();
  await press('Review and save');
  await dialog.getByRole('list', { name: 'Changed fleets' }).getByText('linux-hosts').waitFor();
  await examine(page, 'edit-review');
  await dialog.getByLabel(/^Factor for/).fill('0.6');
  await press('Update the diff');
  await dialog.getByText('signal: logs, factor: 0.6').waitFor();
  await dialog.getByLabel('Include my uncommitted edits').press('Space');
  await dialog.getByText('+# Written in another editor.').waitFor();
  await dialog.getByLabel('Add a pipeline test').press('Space');
  await dialog
    .getByRole('region', { name: /samples\/tests/ })
    .first()
    .waitFor();
  await dialog
    .getByRole('region', { name: 'Findings' })
    .getByText('puts email addresses')
    .waitFor();
  await dialog
    .getByText(/no\. 2: what looks like a long random string/)
    .first()
    .waitFor();
  await examineVariants(page, 'edit-save');
  await dialog.getByLabel('Branch', { exact: true }).fill('shop-logs');
  await press('Save and commit');
  await dialog.getByText(/^git .*push .*shop-logs/).waitFor();
}

try {
  await page.goto(settings.baseUrl);
  await paste();
  await maskFromTheFinding();
  await parseDropAndMask();
  await maskAPossibleSecret();
  await addAndRemove();
  await moveAndUndo();
  await editOutsideAndMistype();
  await save();
} catch (error) {
  await screenshotFailure(page);
  throw error;
} finally {
  await browser.close();
}
// Chromium logs refusals: of the mistyped YAML, and of a record's actions if an edit overtakes them.
const EXPECTED = /status of (422.*api\/operations|409.*api\/actions)/;
assert.deepEqual(
  problems.filter((each) => !EXPECTED.test(each)),
  [],
);
