// one_file.js — puts script and style into index.html, and a policy that allows exactly these and no other.
//
// The page then opens from a file without a network, and text that sneaks into it as markup cannot run.
import { createHash } from 'node:crypto';

const hash = (text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;

// `style-src-attr`: positions of rows and bars. `worker-src` and `connect-src` serve nothing but this page and its server.
const policy = (script, style) =>
  [`default-src 'none'`, `script-src ${hash(script)}`, `style-src ${hash(style)}`, `style-src-attr 'unsafe-inline'`, `img-src data:`,
   `connect-src 'self'`, `base-uri 'none'`, `form-action 'none'`].join('; ');

export function oneFile() {
  return {
    name: 'one-file',
    enforce: 'post',
    generateBundle(_, bundle) {
      const files = Object.values(bundle);
      const page = files.find((file) => file.fileName === 'index.html');
      const scripts = files.filter((file) => file.type === 'chunk');
      const styles = files.filter((file) => file.fileName.endsWith('.css'));
      if (!page || scripts.length !== 1 || styles.length !== 1 || files.length !== 3) {
        this.error(`expected a page, one script and one style, got: ${files.map((file) => file.fileName).join(', ')}`);
      }
      const script = scripts[0].code.replaceAll('</script', '<\\/script').replaceAll('<!--', '<\\!--');
      const style = String(styles[0].source);
      page.source = String(page.source)
        .replace(/\s*<script type="module"[^>]*><\/script>/, '')
        .replace(/\s*<link rel="stylesheet"[^>]*>/, '')
        .replace('<meta charset="utf-8" />', () =>
          `<meta charset="utf-8" />\n    <meta http-equiv="Content-Security-Policy" content="${policy(script, style)}" />\n    <style>${style}</style>`)
        .replace('</body>', () => `<script type="module">${script}</script>\n  </body>`);
      for (const file of [scripts[0], styles[0]]) delete bundle[file.fileName];
    },
  };
}
