/** The databases of the news cluster in a browser, which draws no boxes. */
import { afterAll, expect, test } from 'vitest';
import { executablePath } from '../../../../../scripts/browser.ts';
import { temporaryFolder } from '../../../../support/cli/fake-shell.ts';
import { closeTabs, newTab, open, sharedBrowser, writtenFromText } from '../../../support/browser.ts';

const folder = temporaryFolder();
afterAll(closeTabs);

/** Two items are published before the partition, and three after the failover. */
const SPLIT = `
system: news
variant: hardened
nodes: 2
duration: 1m
config: { areas: [sport, science], agents: 2, services: 2, replicas: 1, standby: true }
script: [${[1, 2, 20, 22, 24].map((at) => `{ at: ${at}s, publish: { node: user2, area: sport, text: n${at} } }`)}]
faults: { at: 5s, partition: [[database, user1], rest] }
`;

test.skipIf(executablePath === undefined)(
  'the picture says which one can commit, and how far the other lags',
  async () => {
    const tab = await newTab(await sharedBrowser());
    const file = await writtenFromText(SPLIT, folder);
    for (const [url, texts] of [
      ['#0:04', ['✓ can commit', '2 items', 'has all 2 items']],
      ['?lang=en#0:40', ['✓ can commit', '5 items, none lost', '✗ cannot commit', '3 items behind']],
      [
        '?lang=es#0:40',
        ['✓ puede confirmar', '5 noticias, ninguna perdida', '✗ no puede confirmar', '3 noticias de retraso'],
      ],
    ]) {
      await open(tab, file, url);
      await tab.page.locator('#picture').getByText(texts[0]).waitFor();
      expect(await tab.page.locator('#picture .words').allTextContents()).toEqual(expect.arrayContaining(texts));
    }
    expect(tab.problems).toEqual([]);
  },
);
