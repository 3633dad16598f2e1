import { svelte, vitePreprocess } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vite';
import { oneFile } from './build/one_file.js';

export default defineConfig({
  plugins: [svelte({ preprocess: vitePreprocess() }), oneFile()],
  build: { target: 'es2022', cssCodeSplit: false, modulePreload: { polyfill: false }, chunkSizeWarningLimit: 2000 },
});
