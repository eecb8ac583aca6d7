import { afterAll, afterEach, vi } from 'vitest';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

// Each file gets fresh application modules, because some hold state. Packages stay loaded.
afterAll(async () => {
  await vi.dynamicImportSettled();
  vi.resetModules();
});
