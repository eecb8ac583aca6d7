import { cleanup, configure } from '@testing-library/react';
import { afterEach, beforeEach, vi } from 'vitest';
import { markSignedIn, rememberCsrfToken } from '../src/shared/api/session';
import { cacheComputedStyle } from './computedStyle';

/** Set by Vitest's jsdom environment. */
declare const jsdom: { window: Window };

// Machines that build are busy: wait long, and do not print whole pages.
configure({ asyncUtilTimeout: 10_000, getElementError: (message) => new Error(message ?? '') });

// What browsers have and jsdom lacks. The layout of a desktop is the usual one.
let phone = false;

export function showPhone(): void {
  phone = true;
}

function mediaMatches(query: string): boolean {
  const limit = Number(/(\d+)px/.exec(query)?.[1] ?? 0);
  const width = phone ? 390 : 1360;
  return query.includes('max-width') ? width <= limit : width >= limit;
}

window.matchMedia = (query: string) =>
  ({
    matches: mediaMatches(query),
    media: query,
    addEventListener: () => undefined,
    removeEventListener: () => undefined,
  }) as unknown as MediaQueryList;
window.scrollTo = () => undefined;
HTMLDialogElement.prototype.showModal = function showModal() {
  this.open = true;
};
HTMLDialogElement.prototype.close = function close() {
  this.open = false;
};

// Node 25 and newer define these globals, and Vitest does not replace them with jsdom's.
for (const name of ['localStorage', 'sessionStorage'] as const) {
  Object.defineProperty(globalThis, name, { value: jsdom.window[name], configurable: true });
}

const cachedStyle = cacheComputedStyle(getComputedStyle);

beforeEach(() => {
  phone = false;
  vi.stubGlobal('getComputedStyle', cachedStyle);
  markSignedIn();
  rememberCsrfToken(undefined);
});

// After a test, not before the next: modules read the storage and the URL when they are imported.
afterEach(() => {
  cleanup();
  localStorage.clear();
  sessionStorage.clear();
  history.replaceState(null, '', '/');
  document.title = '';
  const root = document.documentElement;
  for (const name of root.getAttributeNames()) root.removeAttribute(name);
});
