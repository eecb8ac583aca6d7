// The daily jobs of a pipeline's owner, without YAML. It prints the previewed records as JSON, and
// EditJobsBrowserScenarioTest compares them with what the saved configuration delivers.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { examine, openBrowser, problems, screenshotFailure, settings } from './browser.mjs';

const { INPUT = '', BACKEND = '', IMPORTED_URL = '' } = process.env;
const { browser, page } = await openBrowser();
page.setDefaultTimeout(60_000);
const dialog = page.locator('dialog[open]');
const records = page.locator('[aria-label=Records][aria-busy=false]');
const steps = page.locator('[aria-label=Steps]');

/** @param {string | RegExp} name */
const press = (name, within = page.locator('body')) =>
  within.getByRole('button', { name, exact: true, disabled: false }).press('Enter');
/** @param {string | RegExp} text */
const see = (text, within = page.locator('body')) =>
  within.getByText(text).filter({ visible: true }).first().waitFor();
/** @param {string} name */
const input = (name) => readFileSync(`${INPUT}/${name}`, 'utf8');

/** @param {Record<string, string>} values */
async function fill(values, form = dialog) {
  for (const [name, value] of Object.entries(values)) {
    const field = form.getByLabel(name, { exact: true });
    if (await field.evaluate((element) => element.tagName === 'SELECT'))
      await field.selectOption(value);
    else await field.fill(value);
  }
}

async function submit(values = {}, button = 'Add') {
  await fill(values);
  const answer = page.waitForResponse(/api\/(operations|records)/);
  await press(button, dialog);
  const state = await (await answer).json();
  assert.equal(state.preview?.status, 'ready', state.message ?? state.preview?.message);
  await dialog.waitFor({ state: 'hidden' });
  await records.waitFor();
}

/**
 * @param {string} search
 * @param {string} title
 */
async function choose(search, title) {
  await press('Add a step');
  await fill({ 'Search the catalogue': search });
  await press(new RegExp(`^${title}`), dialog);
}

/** @param {string} text */
async function load(text, values = {}) {
  await press(/^(Paste lines|Load records)/);
  await submit({ 'Log lines or OTLP JSON': text, ...values }, 'Preview');
}

/** @param {Record<string, string>} target */
async function open(target) {
  const answer = page.waitForResponse(/api\/target/);
  await fill(target, page.getByRole('banner'));
  await answer;
  await page.getByText('Updating').waitFor({ state: 'hidden' });
}

/** Prints the After column of each record that is not dropped. */
async function printPreview(destination = 'first') {
  await records.waitFor();
  for (const row of await records.locator('> li:not([data-outcome=dropped])').all()) {
    const toggle = row.locator('> button');
    if ((await toggle.getAttribute('aria-expanded')) === 'false') await toggle.press('Enter');
    await row.locator('table').waitFor();
    const fields = await row
      .locator('tbody tr')
      .evaluateAll((all) =>
        all.map(({ children }) => [children[0]?.textContent, children[2]?.textContent]),
      );
    console.log(
      JSON.stringify({
        destination,
        fields: Object.fromEntries(fields.filter(([, value]) => value)),
      }),
    );
  }
}

/** @param {string} branch */
async function commit(branch) {
  await press('Review and save');
  await fill({ Branch: branch });
  await press('Save and commit', dialog);
  await see(/^git .*push/, dialog);
  const text = (await dialog.textContent()) ?? '';
  await page.keyboard.press('Escape');
  return text;
}

async function sixSteps() {
  await load(input('shop.txt'));
  await choose('stack trace', 'Join multiline');
  await fill({ firstLine: '^(?! )' });
  await see('lookahead and lookbehind are not supported');
  await fill({ firstLine: '^[[:^space:]]+' });
  await see('Matches 8 of 10 records');
  await examine(page, 'edit-pattern');
  await submit();
  await see('3 changed', steps);
  assert.equal(await page.getByText('dropped by source').count(), 0);
  await press('Parse JSON');
  await submit();
  await choose('date', 'Parse timestamp');
  await submit({ field: 'body.at', format: '%d.%m.%Y %H:%M:%S', timeZone: 'Europe/Berlin' });
  await see('2026-01-05T09:00:00Z');
  assert.equal(await page.getByText('the timestamp of').count(), 0);
  await choose('level', 'Parse severity');
  await submit({ info: '30', error: '50' });
  await choose('filter', 'Drop logs by field');
  await submit({ field: 'body.path', value: '/ready' });
  await choose('redact card', 'Mask sensitive data');
  for (const name of ['emails', 'cards', 'ipv4'])
    await dialog.getByRole('checkbox', { name, exact: true }).check();
  await examine(page, 'edit-mask');
  await submit();
  const description = await commit('six-steps');
  assert.match(description, /Drop logs by field \(path\): value \/ready; match equals/);
  assert.match(description, /otlp_http: 10 → 7 records, .*What is lost/s);
}

async function changeParseAndSample() {
  await press(/^Drop logs by field \(path\)/, steps);
  await press('Settings', steps);
  await fill({ match: 'regex', value: '^/hea' }, steps);
  await see('Matches 1 of 4 records');
  await examine(page, 'edit-saved-step');
  await press('Apply', steps);
  await records.locator('[data-outcome=dropped]', { hasText: '/health' }).waitFor();
  await choose('apache', 'Parse an access log');
  await submit();
  await press(/sshd/, records);
  await press('Parse syslog');
  await submit();
  await choose('sampling', 'Sample logs');
  await submit({ percent: '0', where: 'body.path=/poll' });

  await page.getByLabel('Unchanged (2)').press('Space');
  await see('1–2 of 2');
  await see('shutting down', records);
  await page.getByLabel('All', { exact: true }).press('Space');
  await fill({ 'Search the records': 'ada@' }, page.locator('main'));
  await see('1–1 of 1');
  await fill({ 'Where to search': 'Only after' }, page.locator('main'));
  await see('No record matches');
  await fill({ 'Search the records': '' }, page.locator('main'));
}

async function routeAndCount() {
  await choose('otlp http', 'OTLP over HTTP');
  await submit({ endpoint: `${BACKEND}/second`, minSeverity: 'ERROR', whenFull: 'drop' });
  await choose('count', 'Count logs');
  await see('What is lost', dialog);
  await submit({ metric: 'log.errors', labels: 'body.path', minSeverity: 'ERROR', interval: '1s' });
  await printPreview();
  await press(/^Sent through .*otlp-http.*: 1 record/);
  await see("New data while the destination's queue is full");
  await printPreview('second');
  await press(/^Sent through .*count-logs.*: 1 record/);
  await see('What is lost');
  await printPreview();
  await examine(page, 'edit-count');
}

async function metricsAndSpans() {
  await open({ Pipeline: 'metrics' });
  await load(input('metrics.json'));
  await press('go_threads');
  await submit();
  await press('user (2)');
  await see('What is lost', dialog);
  await submit({ function: 'sum' });
  await see('3 → 1');
  await printPreview();

  await open({ Pipeline: 'traces' });
  await load(input('traces.json'));
  await press('Drop spans like this');
  await see('child spans', dialog);
  await submit();
  await printPreview();
  await commit('more-steps');
}

/** Both edits are taken back, so that the saved configuration stays the previewed one. */
async function changeAndRemoveSavedDestinations() {
  await open({ Pipeline: 'logs' });
  const exporters = page.getByRole('list', { name: 'Exporters' });
  const route = exporters.getByRole('listitem').filter({ hasText: 'OTLP over HTTP' });
  await route.locator('summary').press('Enter');
  await press('Settings', route);
  assert.equal(
    await route.getByLabel('endpoint', { exact: true }).inputValue(),
    `${BACKEND}/second`,
  );
  await route.getByRole('checkbox', { name: 'logs', exact: true, checked: true }).waitFor();
  await fill({ minSeverity: 'any', whenFull: 'block' }, route);
  await examine(page, 'edit-saved-destination');
  await press('Apply', route);
  await see('otlp_http/otlp-http', route.locator('summary'));
  assert.equal(await route.getByLabel('minSeverity', { exact: true }).inputValue(), 'any');

  const counter = exporters.getByRole('listitem').filter({ hasText: 'Count logs' });
  await counter.locator('summary').press('Enter');
  await press('Remove count-logs from all pipelines', counter);
  await counter.waitFor({ state: 'hidden' });

  await press('Review and save');
  await see(/^-.*minSeverity: ERROR/, dialog);
  await see(/^-.*use: count-logs/, dialog);
  assert.match(
    await dialog.getByLabel('Commit message').inputValue(),
    /change minSeverity, whenFull of the destination otlp-http.*Remove the destination count-logs/s,
  );
  await examine(page, 'edit-review-destination');
  await page.keyboard.press('Escape');
  await press(/^Undo/);
  await counter.waitFor();
  await press(/^Undo/);
  await see('None. No file is written until you save.');
}

async function containerLogs() {
  await open({ Fleet: 'kubernetes-node' });
  await load('{"level":"warn","msg":"slow"}', { Container: 'cart' });
  await press('Parse JSON');
  await submit({ where: 'resource.k8s.container.name=cart' });
  await see('body.msg', records);
}

async function deduplicate() {
  await choose('dedupe', 'Deduplicate');
  await see('On a crash', dialog);
  await submit();
  await see('4 → 2');
  await press(/^Deduplicate logs/, steps);
  await see('On a crash');
  await records.getByRole('row', { name: /attributes.log_count.* 3/ }).waitFor();
  assert.equal(await steps.locator('> li').count(), 4);
  await press('Review and save');
  await see('- use: deduplicate-logs@', dialog);
  await press('Save the files', dialog);
  await see('Saved, without a commit');
}

async function importedPipeline() {
  await load('retrying\nretrying\nconnected\nretrying');
  await press('Actions for attributes.team');
  await press('Delete this field');
  await submit();
  await press(/^Delete a field \(team\).*4 changed/, steps);
  await press('Move up');
  await steps.locator('> li').first().getByText('no change').waitFor();
}

try {
  await page.goto(settings.baseUrl);
  await sixSteps();
  await changeParseAndSample();
  await routeAndCount();
  await metricsAndSpans();
  await changeAndRemoveSavedDestinations();
  await containerLogs();
  await page.goto(IMPORTED_URL);
  await importedPipeline();
  await deduplicate();
} catch (error) {
  await screenshotFailure(page);
  throw error;
} finally {
  await browser.close();
}
// An edit can overtake the request for a record's actions.
const EXPECTED = new RegExp(
  `status of 409.*api/actions|another origin: ${new URL(IMPORTED_URL).origin}/`,
);
assert.deepEqual(
  problems.filter((each) => !EXPECTED.test(each)),
  [],
);
