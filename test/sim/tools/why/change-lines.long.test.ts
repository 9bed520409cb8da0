import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { modify } from '../../../../lib/index.ts';
import { news } from '../../../../lib/systems.ts';
import { deaf, greedy, keyless, lazy, selfish } from '../../../lib/modify/testdata/changed.ts';
import { sim } from '../../../support/cli/fake-shell.ts';

const lines = readFileSync('test/lib/modify/testdata/changed.ts', 'utf8').split('\n');

async function explain(system, scenario: string, ...settings: string[]): Promise<string> {
  const flags = [`system=${system.name}`, ...settings].flatMap((each) => ['--set', each]);
  const setting = { systems: new Map([[system.name, system]]), env: { INIT_CWD: process.cwd() } };
  const { out, err } = await sim(['why', `scenarios/${scenario}.yaml`, ...flags], setting);
  return out + err;
}

test.each([
  ['greedy', 'knownOwner', 'chord-ring'],
  ['lazy', 'register', 'supernode-search'],
  ['selfish', 'lookup', 'superpeer-search'],
  ['keyless', 'perform', 'news-double-publish', 'variant=hardened'],
  [
    'deaf',
    'metadata',
    'gossip-hardened',
    'nodes=3',
    'faults=[]',
    'workload=[]',
    'expect=[{ all up to date: stable by 2m }]',
  ],
])('the bug of %s is the line in its %s', async (name, rule, scenario, ...settings) => {
  const text = await explain({ deaf, greedy, keyless, lazy, selfish }[name], scenario, ...settings);
  const line = lines.findIndex((each) => each.endsWith(`// ${name}`)) + 1;
  expect(text.replace(/\s+/g, ' ')).toMatch(
    new RegExp(`Bug: (The modification of ${rule}|${rule}\\([^.]*) at changed.ts:`),
  );
  expect(text).toContain(`code: ${rule} at changed.ts:${line}\n`);
});

test('a changed rule is not explained as a stale successor', async () => {
  const text = await explain(greedy, 'chord-ring', 'expect=[{ lookups wrong: 0 }]');
  expect(text).toMatch(/Bug: knownOwner\(.*Result: key \d+ belongs to/s);
  expect(text).not.toMatch(/because its successor|did not know/);
});

test('a harmless change is not blamed for a design flaw of the original', async () => {
  const perform = (state, input, ctx, original) => original(state, input, ctx);
  const text = await explain(modify(news, { name: 'same', messages: { node: { perform } } }), 'news-double-publish');
  expect(text).toContain('Fix: With traits.idempotencyKeys=true');
  expect(text).not.toContain('modification');
});
