import { describe, expect, it } from 'vitest';
import { findScriptWarning, parseScript } from '../../../tui/keys/script.ts';

describe('the file of --keys', () => {
  it('is parsed into key presses, typed text, waits and jumps in time, and may have comments', () => {
    const text = '# a demonstration\nspace\n\nat 1m20s\nx\nwait 500ms\n/\ntype n 3\n#\n';
    expect(parseScript(text, 'keys.txt')).toEqual({
      ok: true,
      steps: [
        { kind: 'key', key: 'space' },
        { kind: 'at', timeUs: 80_000_000 },
        { kind: 'key', key: 'x' },
        { kind: 'wait', ms: 500 },
        { kind: 'key', key: '/' },
        { kind: 'key', key: 'n' },
        { kind: 'key', key: 'space' },
        { kind: 'key', key: '3' },
        { kind: 'key', key: '#' },
      ],
    });
  });

  it('accepts the key names and symbols that the manual uses, such as esc and ←', () => {
    const keys = parseScript('esc\npgup\npgdn\n←\n⏎\n⇧tab', 'k').steps.map(({ key }) => key);
    expect(keys).toEqual(['escape', 'pageup', 'pagedown', 'left', 'enter', 'shift+tab']);
  });

  it('names each mistake with its line, and what was meant', () => {
    const parsed = parseScript('spcae\nleft\nwait long\n', 'keys.txt');
    expect(parsed).toEqual({
      ok: false,
      problems: [
        'keys.txt:1: there is no key "spcae", did you mean "space"?',
        'keys.txt:3: "long" is not a duration; expected for example 500ms or 1m20s',
      ],
    });
  });

  it.each([
    ['type', 'k:1: there is no key "type", did you mean "type …"?'],
    ['wait500ms', 'k:1: there is no key "wait500ms", did you mean "wait 500ms"?'],
    ['at10s', 'k:1: there is no key "at10s", did you mean "at 10s"?'],
    ['\nqqqqqqqqqq', 'k:2: there is no key "qqqqqqqqqq"'],
  ])('%j is no line of a script', (text, problem) => {
    expect(parseScript(text, 'k')).toEqual({ ok: false, problems: [problem] });
  });
});

it.each([
  ['space\nclick 3 4', /^keys\.txt: it names no release/],
  ['version 0.20.0\nspace', /^keys\.txt: written for release 0\.20\.0/],
])('the script %j gets a warning, which names the line that ends it', (text, beginning) => {
  const warning = findScriptWarning(text, 'keys.txt') ?? '';
  expect(warning).toMatch(beginning);
  const [line] = /version [\d.]+/.exec(warning) ?? [];
  expect(findScriptWarning(`${line}\nspace\nclick 3 4`, 'keys.txt')).toBeNull();
});

it('a script without clicks needs no version', () => {
  expect(findScriptWarning('space', 'keys.txt')).toBeNull();
});
