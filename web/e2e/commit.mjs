// Follows one commit from the history of a fleet to its approval for all fleets.
// Needs the repository that CommitScenarioTest prepares, and the settings of browser.mjs.
import assert from 'node:assert/strict';
import { DESKTOP, examine, examineVariants, openBrowser, problems, settings } from './browser.mjs';

const SUBJECT = 'Check memory less often';
const INVENTORY = 'Label the spare Windows host';

const { browser, page } = await openBrowser();
page.setDefaultTimeout(60_000);

/** @param {string} name */
const panel = (name) => page.getByRole('region', { name, exact: true });

/** @param {string} path */
async function historyOf(path) {
  await page.goto(`${settings.baseUrl}${path}`);
  const commits = page
    .getByRole('region', { name: /^(Git history|History of .*)$/ })
    .locator('a[data-row]');
  await commits.first().waitFor();
  return commits.allTextContents();
}

/** Fails unless all of these are visible without scrolling. @param {import('playwright-core').Locator[]} parts */
async function onFirstScreen(...parts) {
  for (const part of parts) {
    const box = await part.first().boundingBox();
    assert.ok(box && box.y >= 0 && box.y + box.height <= DESKTOP.height, `${part} is at ${box?.y}`);
  }
}

/** In light, in dark and on a phone. @param {string} name */
async function examineAll(name) {
  await page.locator('[aria-busy="true"]').first().waitFor({ state: 'detached' });
  await examineVariants(page, name);
}

await page.goto(`${settings.baseUrl}/policies`);
await page.getByLabel('Username').fill(settings.username);
await page.getByLabel('Password').fill(settings.password);
await page.getByRole('button', { name: 'Sign in', exact: true }).click();
await panel('default').getByText('requires approval').waitFor();
await examine(page, 'commit-policies');
await page.getByRole('link', { name: 'Maintenance windows' }).click();
await page.getByText('changes can start at any time').waitFor();
await page.goto(`${settings.baseUrl}/fleets`);
await panel('All fleets').waitFor();
await examine(page, 'commit-fleets');

assert.deepEqual(await historyOf('/blueprints/linux-host'), [SUBJECT, 'Initial fleet']);
await panel('YAML').getByText('extends:').waitFor();
await examine(page, 'commit-blueprint');
assert.deepEqual(await historyOf('/commits?object=Fleet/linux-hosts'), [SUBJECT, 'Initial fleet']);
assert.deepEqual(await historyOf('/commits?object=Fleet/windows-hosts'), [
  SUBJECT,
  INVENTORY,
  'Initial fleet',
]);
await page.goto(`${settings.baseUrl}/fleets/windows-hosts`);
await panel('Change history').getByText(SUBJECT).first().waitFor();
await panel('Revision')
  .getByText(/behind, because/)
  .waitFor();
await panel('Configuration')
  .getByRole('row', { name: /gatewayEndpoint .* the fleet/ })
  .waitFor();
await onFirstScreen(
  panel('Agents').getByRole('img', { name: /^Health of/ }),
  panel('Data flow').locator('strong'),
  panel('Rollouts').getByRole('link', { name: SUBJECT }),
);
await examineAll('commit-fleet');

await panel('Agents').getByRole('link', { name: /-WIN-/ }).first().click();
await page.getByRole('navigation', { name: 'Agent views' }).waitFor();
await page.getByText(/^Runs .* behind, because/).waitFor();
await examine(page, 'commit-agent');
await page.getByRole('link', { name: /^Components/ }).click();
await panel('Receivers')
  .getByRole('listitem')
  .filter({ hasText: 'host_metrics (hostmetrics) in use' })
  .waitFor();
await examine(page, 'commit-agent-components');

await page.getByRole('link', { name: 'a rollout' }).click();
await page.getByRole('heading', { level: 1, name: `windows-hosts: ${SUBJECT}` }).waitFor();
await panel('New warnings')
  .getByText(/takes a number as nanoseconds/)
  .first()
  .waitFor();
await panel('State').getByText('Wave 2 ("all") is awaiting approval').waitFor();
await examineAll('commit-rollout');

await page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: 'Commits' }).click();
await panel('All commits').getByRole('link', { name: INVENTORY }).waitFor();
await panel('All commits').getByText('3 rollouts awaiting approval').waitFor();
await examine(page, 'commit-list');
await page.getByRole('link', { name: SUBJECT }).click();
await page.getByRole('heading', { level: 1, name: SUBJECT }).waitFor();
await panel('Changes').getByText('2 added, 1 removed').waitFor();
await onFirstScreen(
  panel('New warnings'),
  panel('Changes').locator('[data-sign="+"]'),
  panel('Fleets').getByRole('list', { name: /^Earlier waves/ }),
  page.getByRole('button', { name: /^Approve/ }),
  page.getByRole('button', { name: 'Undo…' }),
);
await examineAll('commit');

await page.getByRole('button', { name: 'Approve 3 waiting waves' }).click();
const dialog = page.getByRole('dialog', { name: /^Approve commit/ });
await dialog.getByRole('list', { name: 'Earlier waves of windows-hosts' }).waitFor();
await dialog.getByRole('region', { name: 'New warnings' }).waitFor();
await onFirstScreen(
  dialog.locator('[data-sign="+"]'),
  dialog.getByRole('list', { name: /^Earlier waves/ }),
  dialog.getByRole('button', { name: /^Approve for/ }),
);
await dialog.getByLabel(/^Reason/).fill('the canaries are fine');
await examineAll('commit-approve');
await dialog.getByRole('button', { name: /^Approve for \d+ agents in 3 fleets$/ }).click();
await dialog.waitFor({ state: 'hidden' });
await page.getByRole('button', { name: /^Approve/ }).waitFor({ state: 'detached' });

await browser.close();
assert.deepEqual(problems, []);
