// The UI with a fleet of realistic size: a rollout, what the overview costs, an export, and an outage.
// Unlike the other walks it runs the server itself, because it has to stop it. See scripts/checks/pages.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  chmodSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

const AGENTS = 300;
const POLICY = `apiVersion: myriarch.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: default}
spec:
  waves:
    - {name: canary, count: 3}
    - {name: early, percent: 40}
    - {name: main, percent: 100, requireApproval: true}
  maxConcurrent: 100
  healthWait: 10s
  failureThreshold: {maxFailedPercent: 40}
`;

const root = join(import.meta.dirname, '../..');
const work = mkdtempSync(join(tmpdir(), 'myriarch-pages-'));
chmodSync(work, 0o755); // under root, PostgreSQL runs as another user
const repository = join(work, 'repository');
cpSync(join(root, 'examples/quickstart'), repository, { recursive: true });
writeFileSync(join(repository, 'policies/default.yaml'), POLICY);

/** @param {string[]} args */
const git = (...args) => execFileSync('git', ['-C', repository, ...args]);

/** @param {string} subject */
function commit(subject) {
  git('add', '--all');
  git(
    ...['-c', 'user.name=Platform team', '-c', 'user.email=platform@example.com'],
    ...['commit', '--no-gpg-sign', '--message', subject],
  );
}

git('init', '--initial-branch', 'main');
commit('Add the Linux, Windows and gateway fleets');
writeFileSync(join(work, 'config.yaml'), 'releases: {enabled: false}\nui: {instanceName: Demo}\n');

const results = join(root, 'target/pages');
mkdirSync(results, { recursive: true });
const log = openSync(join(results, 'server.log'), 'w');

/** @param {string} address @param {string[]} more */
async function startServer(address, ...more) {
  const child = spawn(
    `${process.env.JAVA_HOME}/bin/java`,
    [
      ...['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-jar', join(root, 'target/myriarch.jar')],
      ...['dev', '--listen', address, '--demo', repository, '--state', join(work, 'state')],
      ...['--config', join(work, 'config.yaml'), ...more],
    ],
    { stdio: ['ignore', 'pipe', log] },
  );
  const exited = once(child, 'exit');
  process.on('exit', () => child.kill());
  const stop = () => {
    child.kill();
    return exited;
  };
  /** @type {Record<string, string>} */
  const told = {};
  assert.ok(child.stdout);
  for await (const line of createInterface(child.stdout)) {
    if (line.startsWith('ready in')) return { told, stop };
    const [name = '', value = ''] = line.split(': ');
    told[name] = value;
  }
  throw new Error(`the server did not start; see ${results}/server.log`);
}

let server = await startServer(
  '127.0.0.1:0',
  '--agents',
  String(AGENTS),
  '--profile',
  join(import.meta.dirname, 'fleet.yaml'),
);
const { url = '', username = '', password = '' } = server.told;
Object.assign(process.env, {
  BASE_URL: url,
  USERNAME: username,
  PASSWORD: password,
  SCREENSHOTS: results,
});
const { DESKTOP, examine, openBrowser, PHONE, problems } = await import('./browser.mjs');
const { browser, page } = await openBrowser();
page.setDefaultTimeout(240_000);

/** @param {string} name */
const open = (name) =>
  page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name }).click();

/** @param {string} name @param {number} [height] of the part at the top; by default the window's */
async function picture(name, height) {
  await page.waitForFunction(() => !document.querySelector('[aria-busy="true"]'));
  const part = height ? { clip: { x: 0, y: 0, width: DESKTOP.width, height } } : {};
  await page.screenshot({ path: `${results}/${name}.png`, ...part });
}

async function rollOut() {
  await page.getByText(`${AGENTS} agents in 3 fleets`).waitFor();
  await page
    .getByRole('region', { name: 'Sync', exact: true })
    .getByText('Applying')
    .waitFor({ state: 'hidden' });
  const file = join(repository, 'fleets/fleets.yaml');
  writeFileSync(
    file,
    readFileSync(file, 'utf8').replaceAll('gateway.example.com', 'gateway.example.net'),
  );
  commit('Send to the new gateway');
  await page.getByText('Rollout of linux-hosts: awaiting approval').waitFor();
  await page.getByText('Rollout of windows-hosts: awaiting approval').waitFor();
  await picture('overview');
  const colours = await page
    .getByRole('img', { name: / of all agents/ })
    .locator('[data-tone]')
    .evaluateAll((parts) => parts.map((part) => getComputedStyle(part).backgroundColor));
  assert.ok(
    colours.length > 2 && !colours.includes('rgba(0, 0, 0, 0)'),
    'every state has a colour in the bars',
  );
  await page
    .getByRole('region', { name: 'Rollouts' })
    .getByRole('link', { name: 'linux-hosts', exact: true })
    .click();
  await page.getByRole('region', { name: 'Waves' }).waitFor();
  await picture('rollout');
  await page.goto(`${url}/agents?view=map`);
  await page.getByRole('region', { name: 'Map' }).waitFor();
  await picture('fleet');
}

async function exportAgents() {
  const download = page.waitForEvent('download');
  await page.getByRole('link', { name: 'Export CSV' }).click();
  const file = await download;
  assert.equal(file.suggestedFilename(), `agents-${AGENTS}.csv`);
  assert.equal(
    readFileSync(await file.path(), 'utf8')
      .trimEnd()
      .split('\r\n').length,
    AGENTS + 1,
  );
}

async function showConfiguration() {
  await page.goto(`${url}/agents?fleet=linux-hosts&state=ok`);
  const agent = await page.locator('a[data-row]').first().getAttribute('href');
  await page.goto(`${url}${agent}?tab=config`);
  await page.getByText(/^In sync: /).waitFor();
  await page.locator('tr[data-kind="same"]').first().waitFor();
  const differences = '[data-kind="changed"], [data-kind="removed"], [data-kind="added"]';
  assert.equal(await page.locator(differences).count(), 0, 'a verified agent has a marked row');
  await picture('configuration');
}

/** Every page in both sizes and themes, for a person to look at; ui.mjs checks accessibility. */
async function photographPages() {
  const agent = new URL(page.url()).pathname.slice(1);
  const paths =
    `agents ${agent} fleets fleets/linux-hosts blueprints blueprints/linux-host rollouts windows
    status volume releases artifacts gitops install audit users sessions tokens notifications system`.split(
      /\s+/,
    );
  for (const path of ['', ...paths]) {
    await page.goto(`${url}/${path}`);
    await page.getByRole('heading', { level: 1 }).waitFor();
    const name = path.replace(/s\/.*/, '') || 'overview';
    for (const size of [PHONE, DESKTOP]) {
      await page.setViewportSize(size);
      for (const colorScheme of /** @type {const} */ (['dark', 'light'])) {
        await page.emulateMedia({ colorScheme });
        await picture(`all/${name}-${size.width}-${colorScheme}`);
      }
      const width = await page.evaluate(() => document.documentElement.scrollWidth);
      if (width > size.width) problems.push(`${name} is ${width} px wide in ${size.width}`);
    }
  }
}

async function loadOverview() {
  const asked = new Set();
  page.on('request', (request) =>
    asked.add(/\/api\/v1\/([^?]*)/.exec(request.url())?.[1] ?? 'files'),
  );
  // The page requests the rollouts last.
  await Promise.all([page.waitForRequest(/\/api\/v1\/rollouts/), page.goto(url)]);
  await page.getByText('OpAMP address', { exact: true }).waitFor();
  await page.getByText('Live', { exact: true }).waitFor();
  assert.deepEqual([...asked].sort(), [
    'auth/config',
    'auth/me',
    'events/stream',
    'files',
    'flow/series',
    'rollouts',
    'stats/overview',
  ]);
  const shift = await page.evaluate(() => {
    const observer = new PerformanceObserver(() => {});
    observer.observe({ type: 'layout-shift', buffered: true });
    return observer.takeRecords().reduce((sum, entry) => sum + entry.toJSON().value, 0);
  });
  console.log(`layout shift of the overview: ${shift.toFixed(4)}`);
  assert.ok(shift < 0.02, 'the overview jumps while it loads');
}

/** The first step of the README's tour, for its picture. */
async function stopAtCanary() {
  const policy = 'policies/default.yaml';
  cpSync(join(root, 'examples/quickstart', policy), join(repository, policy));
  commit('Roll out without approvals');
  const file = join(repository, 'blueprints/k8s-gateway.yaml');
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll('BACKEND_TOKEN', 'OLD_TOKEN'));
  commit('Use another API key');
  await open('Rollouts');
  await page.getByRole('link', { name: 'k8s-gateways', exact: true }).first().click();
  const state = page.getByRole('region', { name: 'State', exact: true });
  await state.getByText(/401 Unauthorized/).waitFor();
  await state.getByText('No agent has the change now.').waitFor();
  await state.getByRole('img', { name: /^Canary against control/ }).waitFor();
  const box = await state.boundingBox();
  assert.ok(box);
  await picture('stopped-at-canary', Math.ceil(box.y + box.height) + 12);
}

async function surviveOutage() {
  const banner = page.getByText("Can't reach the server");
  await open('Fleets');
  await page.getByRole('region', { name: 'All fleets' }).waitFor();
  await server.stop();
  await banner.waitFor();
  await open('Overview');
  await page.getByText(`${AGENTS} agents in 3 fleets`).waitFor();
  await page.setViewportSize(PHONE);
  await page.getByText(/^(Reconnecting \d\d|Stale since)/).waitFor(); // the header's longest texts
  await examine(page, 'outage');
  await page.setViewportSize(DESKTOP);
  assert.equal(await banner.count(), 1, 'the outage is announced once');
  server = await startServer(new URL(url).host, '--agents', '0');
  await banner.waitFor({ state: 'hidden' });
  await page.getByText(/^\d+ agents are offline$/).waitFor(); // without a reload
}

try {
  await page.goto(url);
  await page.getByLabel('Username').fill(username);
  await page.getByLabel('Password').fill(password);
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
  await rollOut();
  await exportAgents();
  await showConfiguration();
  await photographPages();
  await loadOverview();
  await stopAtCanary();
  assert.deepEqual([...problems], []);
  await surviveOutage();
  assert.deepEqual(
    problems.filter((each) => !each.startsWith('console: Failed to load resource')),
    [],
  );
  console.log('ok');
} finally {
  await browser.close();
  await server.stop();
  rmSync(work, { recursive: true });
}
