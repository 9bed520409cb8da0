/** A key script of version 0.12.0 clicks the same nodes, although rings are wider now. That release gave the values. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseScript } from '../../tui/keys/script.ts';
import { openScenario } from '../support/ui/open-scenario.ts';

const RING = 'system: chord\nduration: 20s\nnodes: 24\nworkload: { lookup: { rate: 1/s } }\n';
const KEYS = readFileSync(new URL('testdata/clicks.keys', import.meta.url), 'utf8');

test.each([
  {
    columns: 80,
    rows: 24,
    nodes: ['n9', 'n16', 'n4', 'n1'],
    nowUs: 33_687_500,
    fingerprint: '2818093b82163125',
    main: 'log',
  },
  {
    columns: 150,
    rows: 15,
    nodes: ['n9', 'n7', 'n13', 'n20'],
    nowUs: 1_884_615,
    fingerprint: '1646087361ea3cb5',
    main: 'picture',
  },
])('at $columns × $rows, it selects the same nodes, moment and panel', ({ columns, rows, ...expected }) => {
  const { steps, script } = parseScript(KEYS, 'clicks.keys');
  const { press, view, dashboard } = openScenario(RING, { script, size: { columns, rows } });
  const nodes = new Set<string>();
  for (const { key } of steps) {
    press(key);
    if (view().inspected !== null) nodes.add(view().inspected.peer.name);
  }
  const { nowUs, fingerprint } = view();
  expect({ nodes: [...nodes], nowUs, fingerprint, main: dashboard.ui.main }).toEqual(expected);
});

test('a script of 0.16.0 passes over the loss of interest in a rumor, which is a step now', () => {
  const rumor = `{ system: gossip, variant: hardened, nodes: 12, duration: 70s,
    config: { t2: 1s, strategy: rumor, rumor: { stop: coin, k: 2 }, publishers: 1, updates: once } }`;
  const listSteps = (version: string, length: number) => {
    const { press, view, clock } = openScenario(rumor, {
      script: parseScript(`version ${version}\n)`, 'a.keys').script,
    });
    return Array.from({ length }, () => {
      press(')');
      clock.pass(3000);
      return `${view().events} ${view().sentence}`;
    });
  };
  expect(listSteps('0.16.0', 8)[7]).toMatch(/^51 /);
  expect(listSteps('0.17.0', 24).join()).toMatch(/meets a peer that knows.*loses interest/);
});
