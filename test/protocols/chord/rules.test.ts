import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { chord } from '../../../protocols/chord/index.ts';
import { planOf } from '../../../sim/index.ts';

test.each(['chord', 'stabilization', 'tables'])('%s.ts reads no trait or mode', (name) => {
  const { config } = planOf(chord, {});
  const modes = Object.keys(config).filter((key) => ['boolean', 'string'].includes(typeof config[key]));
  const code = readFileSync(`protocols/chord/${name}.ts`, 'utf8');
  const reads = code
    .match(/config\.\w+|\{[\w, ]+\}(?= = (ctx\.)?config|: ChordConfig)/g)
    .flatMap((read) => read.match(/\w+/g));
  expect(reads.filter((key) => [...modes, 'traits'].includes(key))).toEqual([]);
});

test('a setting with its default value gives an equal configuration, so shrinking can remove it', () => {
  const configure = (settings: object) => planOf(chord, { variant: 'correct', settings }).config;
  expect(configure({ verify: false })).toEqual(configure({}));
  expect(configure({ verify: true }).rules).not.toEqual(configure({}).rules);
});

test("the manual's pseudo-code names functions of the paper's two files", () => {
  const names = readFileSync('docs/systems/chord.md', 'utf8')
    .match(/(?<=▷ ).+/g)
    .flatMap((line) => line.split(', '));
  const code = ['chord', 'stabilization'].map((name) => readFileSync(`protocols/chord/${name}.ts`, 'utf8')).join('\n');
  expect(names.filter((name) => !new RegExp(`^(export )?(function|const) ${name}\\b`, 'm').test(code))).toEqual([]);
});
