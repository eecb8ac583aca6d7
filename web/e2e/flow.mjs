// The data flow pages, fed by a real collector. DataFlowUiScenarioTest starts server and collector.
import assert from 'node:assert/strict';
import {
  DESKTOP,
  examine,
  openBrowser,
  openFleetDetails,
  PHONE,
  problems,
  screenshotFailure,
  settings,
} from './browser.mjs';

const FAILING = /^exporter otlp_http\/siem, .*100 % of logs dropped, 401 Unauthorized/;

/** @param {number} count @param {(index: number) => object} make */
const times = (count, make) => Array.from({ length: count }, (_, index) => make(index));

/** Every 250 ms: 100 log records, a quarter of them at debug level, 30 spans and 10 data points. */
function sendTraffic() {
  const logRecords = times(100, (index) => ({ severityText: index % 4 ? 'INFO' : 'DEBUG' }));
  const spans = times(30, () => ({ traceId: '1'.repeat(32), spanId: '1'.repeat(16), name: 'get' }));
  const metrics = [{ name: 'load', gauge: { dataPoints: times(10, () => ({ asDouble: 1 })) } }];
  const bodies = Object.entries({
    logs: { resourceLogs: [{ scopeLogs: [{ logRecords }] }] },
    traces: { resourceSpans: [{ scopeSpans: [{ spans }] }] },
    metrics: { resourceMetrics: [{ scopeMetrics: [{ metrics }] }] },
  });
  const headers = { 'content-type': 'application/json' };
  return setInterval(() => {
    for (const [signal, body] of bodies) {
      fetch(`${process.env.OTLP_URL}/v1/${signal}`, {
        method: 'POST',
        headers,
        body: JSON.stringify(body),
      })
        .then((response) => response.text())
        .catch(() => undefined); // a collector that gets no traffic fails the checks below
    }
  }, 250);
}

const traffic = sendTraffic();
const { browser, page, noteSession } = await openBrowser();
page.setDefaultTimeout(90_000);

/** @param {string | RegExp} name */
const button = (name) => page.getByRole('button', { name });
/** @param {string} path */
const open = (path) => page.goto(`${settings.baseUrl}${path}`);
const focused = () => page.evaluate(() => document.activeElement?.getAttribute('title') ?? '');

async function expectRates() {
  await button(FAILING).waitFor();
  await button('processor filter/debug, −25 %').waitFor();
  for (const edge of ['otlp logs', 'host_metrics metrics', 'traces otlp_http/gateway']) {
    await page.locator(`[data-edge="${edge}"]`, { hasText: /^[1-9][\d.]*k?\/s$/ }).waitFor();
  }
  await page
    .locator('[data-edge="logs/passwords otlp_http/siem"]', { hasText: '/s failed' })
    .waitFor();
}

async function unmonitoredFleet() {
  await page.getByText('Data flow is not monitored.').waitFor();
  const graph = page.getByRole('group', { name: 'Pipeline graph' });
  assert.equal(await graph.locator('[data-edge]').count(), 0);
  const names = await graph.locator('button code').allTextContents();
  assert.equal(new Set(names).size, 50);
  await button('connector forward/link_0, to logs/team_3').waitFor();
  await examine(page, 'flow-large');
}

async function agentByKeyboard() {
  await open('/agents');
  await page.getByRole('link', { name: 'edge-berlin-01' }).click();
  await expectRates();
  await page.getByText('effective configuration', { exact: true }).waitFor();
  await examine(page, 'flow-agent');
  await page.getByRole('list', { name: 'Problems' }).getByRole('link').focus();
  await page.keyboard.press('Tab');
  assert.match(await focused(), /^receiver otlp,/);
  await page.keyboard.press('ArrowRight');
  assert.match(await focused(), /^processor /);
  for (const key of ['End', 'ArrowUp']) {
    if (!FAILING.test(await focused())) await page.keyboard.press(key);
  }
  assert.match(await focused(), FAILING);
  await page.keyboard.press('Enter');
  const details = page.getByRole('region', { name: 'Selected component' });
  await details.getByText(/401/).waitFor();
  await page.keyboard.press('Tab');
  assert.equal(await focused(), 'Close details', 'the graph is one tab stop');
  await page.emulateMedia({ colorScheme: 'dark' });
  await examine(page, 'flow-agent-dark');
  await page.emulateMedia({ colorScheme: 'light' });
  await details.getByRole('link', { name: 'Logs of the agent' }).press('Enter');
  const entry = page.getByRole('listitem').filter({ hasText: 'exporter otlp_http/siem' });
  await entry
    .filter({ hasText: /\d+ times.*401/ })
    .first()
    .waitFor();
  await examine(page, 'flow-logs');
}

async function fleetAndRollout() {
  await open('/fleets/edge');
  await openFleetDetails(page);
  await expectRates();
  await page.getByRole('img', { name: /^logs over time/ }).waitFor();
  const marked = page
    .getByRole('list', { name: 'Rollouts in this period' })
    .getByRole('link')
    .last();
  await marked.waitFor();
  await examine(page, 'flow-fleet');
  await page.setViewportSize(PHONE);
  await page
    .getByRole('list', { name: 'exporters of logs/passwords' })
    .getByText('401 Unauthorized', { exact: true })
    .waitFor();
  await examine(page, 'flow-fleet-phone');
  await page.setViewportSize(DESKTOP);
  await marked.click();
  // The page closes the graph if it leads with a finding.
  const changed = button('exporter otlp_http/siem, changed: endpoint');
  const closed = page.getByText('Agents, timeline and other details');
  await changed.or(closed).waitFor();
  if (await closed.isVisible()) await closed.click();
  await changed.waitFor();
  await button('receiver host_metrics, removed').waitFor();
  await button('processor memory_limiter, added').waitFor();
  await examine(page, 'flow-rollout');
}

try {
  await open('/fleets/large');
  await page.getByLabel('Username').fill(settings.username);
  await page.getByLabel('Password').fill(settings.password);
  await button('Sign in').click();
  await unmonitoredFleet();
  noteSession(true);
  await agentByKeyboard();
  await fleetAndRollout();
  await open('/blueprints/edge');
  await expectRates();
  await open('/');
  await page.getByRole('img', { name: /^traces over time/ }).waitFor();
  await examine(page, 'flow-overview');
} catch (error) {
  await screenshotFailure(page);
  throw error;
} finally {
  clearInterval(traffic);
  await browser.close();
}
assert.deepEqual(problems, []);
