import react from '@vitejs/plugin-react';
import { defineConfig } from 'vitest/config';

// Addresses are relative: the server writes the base path into <base href>, so one build serves any path.
export default defineConfig({
  base: './',
  plugins: [react()],
  build: {
    target: 'es2022',
    assetsInlineLimit: 0,
    sourcemap: false,
    license: { fileName: 'third-party-licenses.txt' },
    rolldownOptions: {
      output: {
        // By default, each small module that pages share is a file: a request each, poorly compressed.
        codeSplitting: {
          groups: [
            { name: 'index', tags: ['$initial'] },
            {
              name: 'shared',
              test: /[\\/]src[\\/]shared[\\/](api|history|lib|ui)[\\/]/,
              minShareCount: 2,
            },
          ],
        },
      },
    },
  },
  server: {
    fs: { allow: ['.', '../docs/operate'] }, // for the runbooks
    proxy: { '/api': process.env.API ?? 'http://127.0.0.1:8090' },
  },
  test: {
    // A worker loads jsdom and React once. The setup files reset the state that test files share.
    isolate: false,
    setupFiles: ['test-support/setup.ts'],
    restoreMocks: true,
    testTimeout: 30_000,
    projects: [
      { extends: true, test: { name: 'node', include: ['{src,test-support}/**/*.test.ts'] } },
      {
        extends: true,
        test: {
          name: 'dom',
          include: ['{src,test-support}/**/*.test.tsx'],
          environment: 'jsdom',
          setupFiles: ['test-support/setupDom.ts'],
        },
      },
    ],
  },
});
