import { expect, test } from 'vitest';
import { renderHtmlFile } from '../../../../extensions/web/page/html.ts';

test('a page allows only its own script and style', () => {
  const page = renderHtmlFile('<a> & "b"', null, { page: 'run("</script>")', engine: '<!-- x', style: 'p {}' });
  // The catalogues are data, and need no hash.
  expect(
    page.replace(/ data-version="[\d.]+" data-languages=".*"|<script.* id="language-.*\n/g, ''),
  ).toMatchInlineSnapshot(`
    "<!doctype html>
    <html lang="en">
    <head>
    <meta charset="utf-8">
    <meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'sha256-yCj14g5s3iVcK6Ho7rhcnzVG2i4sJh+vuuoo5UPDwFE='; style-src 'sha256-SNJDlN1Iy2mnt7DOjQIyDb2LQE6O5PQiSZomcdzawQ4='; font-src data:; img-src data: blob:; worker-src blob:; base-uri 'none'; form-action 'none'">
    <meta name="viewport" content="width=device-width, initial-scale=1, viewport-fit=cover">
    <title>&#60;a&#62; &#38; &#34;b&#34; · Peerscope</title>
    <link rel="icon" href="data:,">
    <style>p {}</style>
    </head>
    <body>
    <div id="root"></div>
    <noscript>This page runs a simulation, and needs JavaScript.</noscript>

    <script type="text/plain" id="engine">\\u003c!-- x</script>
    <script>run("\\u003c/script>")</script>
    </body>
    </html>
    "
  `);
});
