import { defineConfig } from 'vite'

export default defineConfig({
  base: './',
  build: {
    outDir: '../obj/page',
    emptyOutDir: true,
    modulePreload: false,
    // Older targets make the minifier replace light-dark(), which the theme switch relies on.
    cssTarget: ['chrome123', 'firefox120', 'safari17.5'],
    rolldownOptions: { output: { entryFileNames: 'app.js', assetFileNames: 'app.[ext]' } },
  },
})
