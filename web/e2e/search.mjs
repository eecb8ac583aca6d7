// Health and sync, the search language, a selection and Ctrl-K, on the quickstart's simulated fleet
// and one real collector, pay-1, whose backend rejects its data. AgentSearchScenarioTest starts it.
import assert from 'node:assert/strict';
import {
  DESKTOP,
  examine,
  examineVariants,
  openBrowser,
  PHONE,
  problems,
  screenshotFailure,
  settings,
} from './browser.mjs';

const { browser, page, noteSession } = await openBrowser();
page.setDefaultTimeout(60_000);

/** @param {string} name */
const heading = (name) => page.getByRole('heading', { level: 1, name }).waitFor();
/** @param {string} name */
const region = (name) => page.getByRole('region', { name, exact: true });
/** @param {string} name */
const button = (name) => page.getByRole('button', { name, exact: true });

/** What the page shows now: light and dark on a desktop, light on a phone. @param {string} name */
async function examineAll(name) {
  await page.waitForFunction(() => !document.querySelector('[aria-busy="true"]'));
  await examineVariants(page, `search-${name}`);
}

/** The hosts that the list shows for a search. @param {string} text */
async function found(text) {
  const response = page.waitForResponse((each) => {
    const url = new URL(each.url());
    return url.pathname.endsWith('/v1/agents') && url.searchParams.get('q') === text;
  });
  await page.getByLabel('Filter agents').fill(text);
  const { total } = await (await response).json();
  await page.getByText(`${total} matching`, { exact: true }).waitFor();
  return (await page.locator('a[data-row]').allTextContents()).sort();
}

async function followDataLoss() {
  const item = region('Needs attention')
    .getByRole('listitem')
    .filter({ hasText: '1 agent is dropping data' });
  await item.getByText('otlp_http/gateway: exports of metrics are failing').waitFor();
  await region('Health')
    .getByRole('link', { name: /^Dropping data/ })
    .waitFor();
  await region('Fleets').getByRole('link', { name: '1 dropping data' }).waitFor();
  await examineAll('overview');
  await item.getByRole('link', { name: 'Show 1' }).click();
  const row = page.getByRole('row', { name: /pay-1/ });
  await row.getByText('Dropping data').waitFor();
  await row.getByText('In sync').waitFor();
  await row.getByRole('link', { name: 'pay-1' }).click();
  await heading('pay-1');
  await page
    .getByText('Dropping data: otlp_http/gateway: exports of metrics are failing')
    .first()
    .waitFor();
  await examineAll('agent');
}

async function search() {
  await page.goto(`${settings.baseUrl}/agents`);
  const gateways = await found('OTEL-gateway-*');
  assert.ok(gateways.length > 1, 'a glob finds the gateways');
  assert.deepEqual(await found('blueprint=k8s-gateway'), gateways);
  assert.deepEqual(await found('exporter=otlphttp fleet=payments'), ['pay-1', 'retired-1']);
  assert.deepEqual(await found('health=dropping_data OR fleet=k8s-*'), [...gateways, 'pay-1']);
  assert.deepEqual(await found('version>=0.156 version<0.157'), await found('os=windows'));
  assert.deepEqual(await found('component=nginx'), []);
  await page.getByLabel('Filter agents').fill('compnent=nginx');
  await page
    .getByRole('alert')
    .getByText('Unknown search key compnent; did you mean component?')
    .waitFor();
  await examineAll('mistake');
  await page.setViewportSize(PHONE);
  await button('Search syntax').click();
  const example = await page.getByText('blueprint=base').boundingBox();
  assert.ok(example && example.x >= 0, 'the examples fit on a phone');
  await examine(page, 'search-syntax-phone');
  await page.setViewportSize(DESKTOP);
  return gateways;
}

/** @param {string[]} gateways */
async function actOnSelection(gateways) {
  await page.goto(`${settings.baseUrl}/agents`);
  for (const host of gateways) await page.getByLabel(`Select ${host}`, { exact: true }).check();
  await examineAll('selection');
  assert.equal(await button('Delete…').getAttribute('title'), 'Every selected agent is online');
  await button('Restart…').click();
  await examine(page, 'search-restart');
  await page.getByRole('dialog').getByRole('button', { name: 'Restart' }).click();
  await page.getByText(`Restart requested for ${gateways.length} agents.`).waitFor();

  assert.deepEqual(await found('health=offline'), ['retired-1']);
  for (const verb of ['Resync', 'Delete']) {
    await page.getByLabel('Select all on this page').check();
    await button(`${verb}…`).click();
    await page.getByRole('dialog').getByText('retired-1').waitFor();
    await page.getByRole('dialog').getByRole('button', { name: verb }).click();
    await page.getByText(new RegExp(`^${verb}.* 1 agent\\.$`)).waitFor();
  }
  await page.getByText('No agents match the filter').waitFor();
}

/** @param {string} text @param {string} group */
async function jump(text, group) {
  await page.keyboard.press('Control+k');
  await page.waitForFunction(() => document.activeElement?.getAttribute('role') === 'combobox');
  await page.keyboard.type(text);
  await page
    .getByRole('dialog')
    .getByText(/^\d+ results?$/)
    .waitFor();
  return page.getByRole('dialog').getByRole('group', { name: group }).getByRole('option').first();
}

async function searchEverywhere() {
  await jump('gateway', 'Fleets');
  await examineAll('global');
  await page.keyboard.press('Enter');
  await page.waitForURL('**/fleets/k8s-gateways');
  await (await jump('linux-host', 'Blueprints')).click();
  await page.waitForURL('**/blueprints/linux-host');
  await (await jump('PAY-1', 'Agents')).click();
  await heading('pay-1');
  const commits = await page.request.get(`${settings.baseUrl}/api/v1/commits`);
  const { sha } = (await commits.json()).items[0];
  await (await jump(sha.slice(0, 7), 'Commits')).click();
  await page.waitForURL(`**/commits/${sha}`);
}

try {
  await page.goto(`${settings.baseUrl}/login`);
  await page.getByLabel('Username').fill(settings.username);
  await page.getByLabel('Password').fill(settings.password);
  await button('Sign in').click();
  await heading('Overview');
  noteSession(true);
  await followDataLoss();
  await actOnSelection(await search());
  await searchEverywhere();
} catch (error) {
  problems.push(error instanceof Error ? String(error.stack) : String(error));
  await screenshotFailure(page);
} finally {
  await browser.close();
}
// The browser logs the 400 of the misspelled search.
const unexpected = new Set(
  problems.filter((problem) => !/status of 400.*q=compnent/.test(problem)),
);
for (const problem of unexpected) console.error(problem);
process.exit(unexpected.size === 0 ? 0 : 1);
