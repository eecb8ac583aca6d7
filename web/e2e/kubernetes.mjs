// The Kubernetes view of the agents, and the page of a read-only collector. KubernetesViewScenarioTest
// starts it with simulated pods, a simulated Bridge and one real collector.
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

const { browser, page, noteSession } = await openBrowser();
page.setDefaultTimeout(60_000);

/** @param {string} cluster @param {string} workload */
const row = (cluster, workload) =>
  page
    .getByLabel(`Workloads: ${cluster}`)
    .getByRole('row')
    .filter({ has: page.getByRole('link', { name: workload, exact: true }) });

/** @param {string} cluster @param {string} workload @param {number} agents */
async function drillDown(cluster, workload, agents) {
  await row(cluster, workload).getByRole('link').click();
  await page.getByText(`${agents} matching`, { exact: true }).waitFor();
  await page.goBack();
}

try {
  await page.goto(`${settings.baseUrl}/login`);
  await page.getByLabel('Username').fill(settings.username);
  await page.getByLabel('Password').fill(settings.password);
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
  await page.getByRole('link', { name: '1 read-only collector' }).waitFor();
  noteSession(true);
  await page.goto(`${settings.baseUrl}/agents`);
  await page.getByRole('radio', { name: 'Kubernetes' }).click();
  await row('prod-eu', 'gateway').getByText('3 healthy').waitFor();
  assert.match(
    String(await row('prod-us', 'traces').textContent()),
    /read-only.*1 unhealthy.*2 healthy.*0\.158\.0/s,
  );
  await examine(page, 'kubernetes-light');
  await page.setViewportSize(PHONE);
  await examine(page, 'kubernetes-phone');
  await page.setViewportSize(DESKTOP);
  await drillDown('prod-eu', 'gateway', 3);
  await drillDown('No cluster name', 'gateway', 2);
  await row('prod-eu', 'checkout').getByRole('link').click();
  await page.getByText('Read-only: it reports its state').waitFor();
  await page.getByText('Renames the memory metrics').waitFor();
  await examine(page, 'read-only-collector');
  await page.getByRole('link', { name: 'Configuration', exact: true }).click();
  await page.getByText('host_metrics').first().waitFor();
} catch (error) {
  problems.push(error instanceof Error ? String(error.stack) : String(error));
  await screenshotFailure(page);
} finally {
  await browser.close();
}
for (const problem of problems) console.error(problem);
process.exit(problems.length === 0 ? 0 : 1);
