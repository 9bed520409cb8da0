import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { systems } from '../../../protocols/registry.ts';
import { migrateScenario } from '../../../sim/migrations/scenario.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import { toRawValue, treeFromRaw } from '../../../sim/scenario/syntax/tree.ts';

const migrate = (text: string, name: string, variants = {}) =>
  toRawValue(migrateScenario(treeFromRaw(parse(text)), { name, variants }));

test.each([
  ['chord', 'config: { filesUseLinks: true, bits: 8 }', 'config: { bits: 8 }'],
  ['news', 'config: { commissions: 3 }', 'config: { services: 3 }'],
  ['news', 'config: { services: 1, commissions: 3 }', 'config: { services: 1 }'],
  ['news', 'script: [{ join: { commission: a } }]', 'script: [{ join: { service: a } }]'],
  [
    'news',
    'play: { controls: { A: { set: config.commissions } } }',
    'play: { controls: { A: { set: config.services } } }',
  ],
  [
    'news',
    'play: { controls: { A: { set: [config.commissions] } } }',
    'play: { controls: { A: { set: [config.services] } } }',
  ],
  [
    'news',
    'play: { controls: { A: { values: [{ set: { config.commissions: 1 } }] } } }',
    'play: { controls: { A: { values: [{ set: { config.services: 1 } }] } } }',
  ],
])('in a scenario of %s, `%s` becomes `%s`, which then stays', (system, former, todays) => {
  expect(migrate(former, system)).toEqual(parse(todays));
  expect(migrate(todays, system)).toEqual(parse(todays));
});

test("the settings of a user's own system stay, whatever their names", () => {
  const text = 'config: { commissions: 3, filesUseLinks: true }';
  expect(migrate(text, 'shop')).toEqual(parse(text));
});

test.each([
  [{ fixed: {} }, 'fixed'],
  [{ fixed: {}, cured: {} }, 'cured'],
  [{ plain: {} }, 'cured'],
])('with the variants %j, `cured` is read as %s', (variants, variant) => {
  expect(migrate('variant: cured', 'shop', variants)).toEqual({ variant });
});

test('a migrated control begins at the value that the scenario has', () => {
  const load = (key: string) => {
    const play = `play: { controls: { Nodes: { set: config.${key}, values: [1, 2, 3] } } }`;
    return loadScenario(`system: news\nduration: 1s\nconfig: { ${key}: 3 }\n${play}`, { file: 'a.yaml', systems });
  };
  expect(load('commissions').scenario.play).toEqual(load('services').scenario.play);
});
