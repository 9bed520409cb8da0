/** Each URL of earlier versions still opens, also with a run or a time at its end. */
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { serve } from '../../extensions/web/cli/serve.ts';
import { executablePath } from '../../scripts/browser.ts';
import { closeTabs, LOCAL, newTab, sharedBrowser, site, type Tab } from '../extensions/support/browser.ts';
import { textOf } from './support.ts';

let server: Server;
let root: string;

beforeAll(async () => {
  server = await serve(await site(), 0);
  root = `http://localhost:${(server.address() as AddressInfo).port}`;
});
afterAll(() => server.close());

test('the web site still serves the URL of each page and picture of earlier versions', async () => {
  const lists = [
    textOf('addresses.txt'),
    ...['0.4.0', '0.5.0', '0.6.0', '0.8.0', '0.9.0'].map((version) =>
      textOf(`../${version}/lists/addresses.txt`).replace(/^(?=.)/gm, '/'),
    ),
  ];
  const addresses = lists.flatMap((list) => list.trimEnd().split('\n'));
  const answers = await Promise.all(addresses.map(async (address) => (await fetch(root + address)).status));
  expect(addresses.filter((_, index) => answers[index] !== 200)).toEqual([]);
});

describe.skipIf(executablePath === undefined)('in a browser', () => {
  let browser: Browser;
  let tab: Tab;
  beforeAll(async () => {
    browser = await sharedBrowser();
    tab = await newTab(browser, {}, LOCAL);
  });
  afterAll(closeTabs);

  const [shared, small] = ['share', 'small'].map((name) => textOf(`link/${name}.txt`).trim());

  test.each([
    ['a run in a frame', `run.html?embed${small}`, '[data-event="40"] #picture'],
    ['a time in a run', 'scenarios/chord-ring.html#0:02', '[data-event="9"] #picture'],
    ['a scenario in the editor', `edit.html${small}`, 'text=duration: 20s'],
    [
      'a link of version 0.4.0',
      `run.html${new URL(textOf('../0.4.0/link/disk.txt')).hash}`,
      '[data-event="382"] #picture',
    ],
    [
      'a link of version 0.15.0 with a bookmark',
      `run.html#${textOf('../0.15.0/links/crash.link').trim().split('#')[1]}`,
      'text=After the crash',
    ],
    ['an editor link of version 0.6.0', textOf('../0.6.0/links/editor.txt').trim(), 'text=nodes: 7'],
    ...Object.entries(JSON.parse(textOf('../0.6.0/links/exercises.json'))).map(([url, answer]) => [
      url,
      url,
      `text=${answer}`,
    ]),
    // Last, because this run of ten hours keeps the browser busy.
    ['the link to a run', `run.html${shared}`, '[data-event="16"] #picture'],
  ])('%s opens', async (_, address, shown) => {
    await tab.page.goto(`${root}/${address}`);
    await tab.page.locator(shown).first().waitFor();
    expect(tab.problems).toEqual([]);
  });
});
