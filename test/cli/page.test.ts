/** The command `page`: one file with a run and the simulator. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { renderHtmlFile } from '../../cli/page/html.ts';
import packageJson from '../../package.json' with { type: 'json' };
import { sim } from '../support/cli/fake-shell.ts';
import { copiedFolder } from './transcript.ts';

const env = copiedFolder();
const textOf = (name: string) => readFileSync(join(env.INIT_CWD, name), 'utf8');

/** The run in a page that the command has written. */
async function runIn(...args: readonly string[]): Promise<unknown> {
  const { code, err } = await sim(['page', ...args, '--out', 'a.html', '--force'], { env });
  expect([code, err]).toEqual([0, expect.stringMatching(/^a\.html: \d\.\d MB; open it in a browser\n$/)]);
  return JSON.parse(/ id="run">(.*?)<\/script>/.exec(textOf('a.html'))?.[1] ?? '');
}

test('a page has all that its run needs, and opens where something goes wrong', async () => {
  const common = { engine: packageJson.version, fingerprint: null };
  const scenario = { file: 'greet.yaml', text: textOf('greet.yaml') };
  const plain = { ...common, scenario, seed: null, overrides: [], recording: null };
  expect(await runIn('greet.yaml')).toEqual({ ...plain, event: 177 });
  expect(await runIn('greet.yaml', '--seed', '8', '--set', 'faults=[]', '--set', 'expect=[]')).toEqual({
    ...plain,
    ...{ seed: '8', overrides: ['faults=[]', 'expect=[]'], event: null },
  });
  await sim(['greet.yaml', '--quiet', '--record', 'a.recording'], { env });
  expect(await runIn('a.recording')).toEqual({ ...plain, seed: '7', recording: textOf('a.recording'), event: 0 });
  expect((await sim(['page', 'a.recording', '--out', 'b.html', '--seed', '3'], { env })).err).toBe(
    'a.recording is a recording: its seed and its scenario stay as they are\n',
  );
});

test('a page allows only its own script and style', () => {
  const page = renderHtmlFile('<a> & "b"', null, { page: 'run("</script>")', engine: '<!-- x', style: 'p {}' });
  // The catalogues are data, and need no hash.
  expect(page.replace(/ data-languages=".*"|<script.* id="language-.*\n/g, '')).toMatchInlineSnapshot(`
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
