import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';

// The page of `myrctl edit`. It is a separate build, because myrctl ships without the server's UI.
export default defineConfig({
  base: './',
  publicDir: false,
  plugins: [react()],
  build: {
    outDir: '../dist/edit',
    emptyOutDir: true,
    target: 'es2022',
    assetsInlineLimit: 0,
    license: { fileName: 'third-party-licenses.txt' }, // the SBOM is made from it
  },
});
