// Looks at rollouts in all the states that they reach by themselves, on a desktop and on a phone.
// Settings besides those of ui.mjs:
//   PAGES (JSON: name, path, and a pattern of what the page says of the state)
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

/** @type {{name: string, path: string, text: string}[]} */
const pages = JSON.parse(process.env.PAGES ?? '[]');
assert.notEqual(pages.length, 0, 'PAGES names no page');

const { browser, page } = await openBrowser();

/** @param {typeof pages[number]} rollout */
async function look({ name, path, text }) {
  await page.emulateMedia({ colorScheme: 'light' });
  await page.setViewportSize(DESKTOP);
  await page.goto(settings.baseUrl + path);
  const state = page.getByRole('region', { name: 'State', exact: true });
  await state.getByText(new RegExp(text)).first().waitFor({ timeout: 40_000 });
  await examine(page, `state-${name}-desktop`);
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.setViewportSize(PHONE);
  await examine(page, `state-${name}-phone`);
  // The cause, the question and its first answer must fit. Further answers may need scrolling.
  const answers = state.getByRole('list', { name: 'Next step' }).getByRole('listitem');
  const box = await ((await answers.count()) > 0 ? answers.first() : state).boundingBox();
  assert.ok(box && box.y + box.height <= PHONE.height, 'the state does not fit on one screen');
}

try {
  await page.goto(`${settings.baseUrl}/rollouts`);
  await page.getByLabel('Username').fill(settings.username);
  await page.getByLabel('Password').fill(settings.password);
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
  await page.getByRole('heading', { level: 1, name: 'Rollouts' }).waitFor();
  for (const each of pages) {
    await look(each).catch((error) => {
      problems.push(`${each.name}: ${error}`);
      return screenshotFailure(page);
    });
  }
} catch (error) {
  problems.push(String(error));
  await screenshotFailure(page);
} finally {
  await browser.close();
}
assert.deepEqual(problems, []);
