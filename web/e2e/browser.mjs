// Opens Chromium, signs in and watches for what must never happen on any page.
import { mkdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { chromium } from 'playwright-core';

const axeSource = readFileSync(
  createRequire(import.meta.url).resolve('axe-core/axe.min.js'),
  'utf8',
);

/**
 * @param {string} name
 * @param {string} [fallback]
 */
function setting(name, fallback) {
  const value = process.env[name] ?? fallback;
  if (value === undefined) throw new Error(`set ${name} in the environment`);
  return value;
}

export const settings = {
  baseUrl: setting('BASE_URL').replace(/\/$/, ''),
  // Read on use, because the page of myrctl edit has no sign-in.
  get username() {
    return setting('USERNAME');
  },
  get password() {
    return setting('PASSWORD');
  },
  chromium: setting('CHROMIUM', '/usr/bin/chromium'),
  screenshots: process.env.SCREENSHOTS,
};

export const DESKTOP = { width: 1440, height: 900 };
export const PHONE = { width: 390, height: 844 };

/** @type {string[]} */
export const problems = [];

/** @param {string[]} [flags] further options of Chromium */
export async function openBrowser(flags = []) {
  const browser = await chromium.launch({
    executablePath: settings.chromium,
    args: [
      '--headless',
      '--no-sandbox',
      '--disable-gpu',
      '--disable-quic',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
      // A page lives for about a second, too short for V8's optimizing compilers to pay off.
      '--js-flags=--no-opt --no-maglev --single-threaded-gc',
      ...flags,
    ],
  });
  const context = await browser.newContext({ viewport: DESKTOP, reducedMotion: 'reduce' });
  const page = await context.newPage();
  process.once('uncaughtException', async (error) => {
    console.error(error, problems);
    problems.push(String(error));
    if (!page.isClosed()) await screenshotFailure(page);
    process.exit(1);
  });
  let signedIn = false;
  page.on('console', (message) => {
    if (message.type() !== 'error') return;
    // Without a session a 401 is the right answer: to the question who is there, and to a stream
    // that is opened again while the person signs out.
    if (!signedIn && /\/api\/v1\/(auth\/me|events\/stream)$/.test(message.location().url)) return;
    problems.push(`console: ${message.text()} (${message.location().url})`);
  });
  page.on('pageerror', (error) => problems.push(`script: ${error.message}`));
  page.on('request', (request) => {
    const { origin, protocol } = new URL(request.url());
    if (protocol.startsWith('http') && origin !== new URL(settings.baseUrl).origin) {
      problems.push(`request to another origin: ${request.url()}`);
    }
  });
  return { browser, page, noteSession: (/** @type {boolean} */ there) => (signedIn = there) };
}

let failureScreenshot = process.env.FAILURE_SCREENSHOT;

/**
 * Saves the page of the first failure; later failures often follow from it.
 * @param {import('playwright-core').Page} page
 */
export async function screenshotFailure(page) {
  const path = failureScreenshot;
  failureScreenshot = undefined;
  if (path) await page.screenshot({ path, fullPage: true }).catch(console.error);
}

/**
 * Opens the panels that the page of a stopped fleet closes.
 * @param {import('playwright-core').Page} page
 */
export async function openFleetDetails(page) {
  await page.getByRole('region', { name: 'Change history' }).waitFor();
  const closed = page.getByText('Pipelines, versions, configuration and other details');
  if (await closed.isVisible()) await closed.click();
}

const ALL_RULES = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];

/** A theme changes only colors, so the second one needs only the rules about those. */
const COLOR_RULES = ['color-contrast', 'link-in-text-block'];

/**
 * Examines the page as it is now, dark and light. The theme must follow the system.
 * @param {import('playwright-core').Page} page
 * @param {string} name
 */
export async function examineThemes(page, name) {
  await page.emulateMedia({ colorScheme: 'dark' });
  await examine(page, `${name}-dark`, COLOR_RULES);
  await page.emulateMedia({ colorScheme: 'light' });
  await page.evaluate(() => new Promise(requestAnimationFrame));
  await check(page, `${name}-light`, ALL_RULES);
}

/**
 * Examines the page dark and light on a desktop, and light on a phone.
 * @param {import('playwright-core').Page} page
 * @param {string} name
 */
export async function examineVariants(page, name) {
  await examineThemes(page, name);
  await page.setViewportSize(PHONE);
  await examine(page, `${name}-phone`);
  await page.setViewportSize(DESKTOP);
}

/**
 * @param {import('playwright-core').Page} page
 * @param {string} name
 * @param {string[]} [rules] axe's tags or rule IDs
 */
export async function examine(page, name, rules = ALL_RULES) {
  await page.evaluate(() => document.fonts.ready);
  await page.waitForTimeout(200); // until the page has rendered the last action or resize
  await check(page, name, rules);
}

/**
 * @param {import('playwright-core').Page} page
 * @param {string} name
 * @param {string[]} rules
 */
async function check(page, name, rules) {
  // On a scrolled page, axe reports a control that is partly under the sticky header as too small.
  const position = await page.evaluate(() => ({ left: window.scrollX, top: window.scrollY }));
  await page.evaluate(() => window.scrollTo(0, 0));
  const overflow = await page.evaluate(
    () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
  );
  if (overflow > 0) problems.push(`${name}: the page is ${overflow} px wider than the window`);
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axeSource);
  /** @type {{id: string, help: string, nodes: {target: string[], failureSummary: string}[]}[]} */
  const violations = await page.evaluate(async (runOnly) => {
    // @ts-expect-error axe was put there above
    const result = await window.axe.run(document, { runOnly, resultTypes: ['violations'] });
    return result.violations;
  }, rules);
  for (const violation of violations) {
    for (const node of violation.nodes.slice(0, 3)) {
      const what = node.failureSummary.replace(/\s+/g, ' ');
      problems.push(`${name}: ${violation.id} (${violation.help}) at ${node.target}: ${what}`);
    }
  }
  if (overflow > 0 || violations.length > 0) await screenshotFailure(page);
  if (settings.screenshots) {
    mkdirSync(settings.screenshots, { recursive: true });
    await page.screenshot({ path: join(settings.screenshots, `${name}.png`), fullPage: true });
  }
  await page.evaluate((previous) => window.scrollTo(previous), position);
  console.log(`  ${name}`);
}
