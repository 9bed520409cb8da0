/** Prose that YAML does not read as written is refused, with a quoted form that works. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { systems as builtIn } from '../../../../protocols/registry.ts';
import { RecordingError, readRecording } from '../../../../sim/recording/read.ts';
import { formatProblems, loadScenario } from '../../../../sim/scenario/load.ts';
import { findChangedTexts, findQuoteHint } from '../../../../sim/scenario/syntax/prose.ts';
import { isLong } from '../../../support/long.ts';
import { systems } from '../../../support/systems/greeters.ts';

/** The map that results if the author follows the advice. */
const follow = (message: string) => parse(/put the text in quotes: (.*)/.exec(message)?.[1] ?? '');
const warn = (text: string) => formatProblems(findChangedTexts(text, 'a'), text);

function refuseDraft(entry: string): string {
  try {
    const text = `peerscope-recording: 1\nmoments:\n  - ${entry}\nscenario: a\n`;
    readRecording(new TextEncoder().encode(text), 'a', { draft: true });
  } catch (error) {
    if (error instanceof RecordingError) return [error.message, ...error.details].join('\n');
  }
  return '';
}

function refuseScenario(line: string): string {
  const text = `system: greeters\nduration: 1s\n${line}\nnodes: 2\n`;
  const loaded = loadScenario(text, { file: 'a', systems });
  return loaded.ok ? '' : formatProblems(loaded.problems, text);
}

describe('a problem with a text that YAML changes', () => {
  test.each([
    ['note', 'Finger #1 of 3'],
    ['title', 'The # of hops'],
    ['note', 'Look.  #1 is next'],
    ['ask', '#1 or #2?'],
    ['note', 'The first is\n  #1 in the table'],
    ['file', 'Rack #A'],
    ['file', 'my #favourite song.mp3'],
    ['because', 'He said "no" #2'],
    ['note', '&c. and more'],
    ['note', '!important for the exam'],
    ['find', 'track #1.mp3'],
  ])('has the whole text of %s: %j', (key, prose) => {
    expect(follow(warn(`${key}: ${prose}\nat: 1s\n`))).toEqual({ [key]: prose.replace('\n ', '') });
  });

  test('keeps a backslash that double quotes would read as an escape', () => {
    expect(follow(warn('note: "n \\times m"'))).toEqual({ note: 'n \\times m' });
  });

  test('is given for each of two texts that are cut in the same column', () => {
    expect(findChangedTexts('- note: Finger #1\n- note: Finger #2\n', 'a').map(({ line }) => line)).toEqual([1, 2]);
  });

  test.each([
    'title: A ring  # for the first lecture',
    'title: A small ring # the longest line\nnodes: 8            # aligned with it',
    'title: A ring   #glued\nnodes: 8        #glued too',
    'title: "A ring" # quoted',
    'title: A ring\n# the next key\n#nodes: 8',
    'note: C# and a#b',
    'note: |\n  Finger #1',
    'note: "one\\ntwo \\\\times"',
    'title: A ring # for the first lecture',
    'title: A ring #first try',
    'file: notes #2nd version',
    'file: song.mp3 #3 MB',
    'file: notes #A shared file',
    'nodes: 8 #16',
    'duration: 5s #10s',
    'variant: fixed # or paper',
    'title: &name A ring\nnote: *name',
    'ask: # a system may have this operation\n  node: n1',
  ])('is not given for %j', (text) => {
    expect(warn(text)).toBe('');
  });

  test.runIf(isLong)('is given for no shipped file and no file of an earlier release', () => {
    const files = ['scenarios', 'docs', 'cli', 'extensions', 'bench', 'test/compatibility/old'].flatMap((folder) =>
      readdirSync(folder, { recursive: true }).map((name) => join(folder, String(name))),
    );
    const written = files.filter((file) => /\.(yaml|recording)$/.test(file) && !file.includes('node_modules'));
    expect(written.length).toBeGreaterThan(200);
    const changed = written.filter((file) => findChangedTexts(readFileSync(file, 'utf8'), file).length > 0);
    // That draft has such a text on purpose.
    expect(changed).toEqual([join('test/compatibility/old/0.18.0/drafts/cut.recording')]);
  });
});

describe('a scenario that a person has written', () => {
  function load(lines: string, options = {}) {
    const text = `system: gossip #5 peers\nduration: 1m\n${lines}`;
    const loaded = loadScenario(text, { file: 'a', systems: builtIn, byHand: true, ...options });
    return loaded.ok ? '' : formatProblems(loaded.problems, text);
  }
  const adding = (node: string, file: string) => `script:\n  at: 3s\n  addFile:\n    node: ${node}\n    file: ${file}`;

  test.each([
    [adding('n1', 'Track #1.mp3'), /^a:7:17: .*file: "Track #1.mp3"/s],
    ['participants:\n  a:\n    files:\n      - Track #1.mp3\n  b: {}', /^a:6:15: .*- "Track #1.mp3"/s],
    ['title: Finger #1', /^a:3:15: /],
  ])('is refused if YAML cuts a name: %j', (lines, problem) => {
    expect(load(lines)).toMatch(problem);
    expect(load(lines, { byHand: false })).toBe('');
  });

  test('is refused if YAML cuts an override', () => {
    expect(load('', { overrides: ['title=Finger #1'] })).toMatch(/^--set title: .*"Finger #1"/s);
  });

  test('may have a comment that would be no valid part of its value', () => {
    expect(load(adding('n1 #1 of the peers', 'song.mp3 # 3 MB'))).toBe('');
  });
});

describe('an error', () => {
  test.each([
    'Who owns key 40: 30 or 44?',
    'As follows:',
    '*All*',
    '**All** peers',
    '`lookup` fails',
    '[1, 8) is the interval',
    '[1, 8]',
    '{1, 2}',
    '"Ghost" means dead',
    "'tis so",
    '> 50% fail',
    '|S| is 3',
    '- not a list',
    '@home: it\'s "C:\\"',
  ])('shows the line with %s, and its quoted form', (prose) => {
    for (const [message, line] of [
      [refuseDraft(`bookmark: ${prose}`), `  - bookmark: ${prose}`],
      [refuseScenario(`title: ${prose}`), `title: ${prose}`],
    ]) {
      expect(message).toMatch(/^a:3:/);
      expect(message).toContain(`\n    ${line}\n`);
      expect(Object.values(follow(message))).toEqual([prose]);
    }
  });

  test.each(['One, two', 'Finger #1 of 3', 'Who: a or b?'])('quotes %s in braces', (note) => {
    expect(follow(refuseDraft(`{ bookmark: A, note: ${note}, at: 1s }`))).toEqual({ note });
  });

  test('quotes a text of two lines as a whole', () => {
    expect(follow(refuseDraft('bookmark: One\n      and then: two'))).toEqual({ bookmark: 'One and then: two' });
  });

  test.each(['title: A\n  seed: 1', 'seed: 1 pace: hops', 'script:\n  - at: 0s\n    ask: { node: a }', 'title:A'])(
    'advises no quotes for another mistake: %j',
    (line) => {
      expect(refuseScenario(line)).toMatch(/^a:/);
      expect(refuseScenario(line)).not.toContain('quotes');
    },
  );
});

test.each([
  ['- { publish: { node: n1, text: hi }, at: 2s }', null],
  ['- { at: 1s, publish: { text: hi }, keep-time: true }', null],
  ['- { bookmark: Crash, showsSteps: false }', null],
  ['script: [{ publish: { text: hi } }, { join: 1 }]', null],
  ['- { publish: { text: hi, all }, at: 2s }', 'hi, all'],
  ['- { note: hi, all }  # a comment', 'hi, all'],
  ['- { note: the set {a, b}, at: 2s }', 'the set {a, b}'],
])('in the line "%s", the text that needs quotes is %j', (line, text) => {
  expect(findQuoteHint([line], 0)?.split('"')[1] ?? null).toBe(text);
});
