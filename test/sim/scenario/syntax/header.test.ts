import { describe, expect, test } from 'vitest';
import { loadScenario } from '../../../../sim/scenario/load.ts';
import { headerSections, parseHeader } from '../../../../sim/scenario/syntax/header.ts';
import { systems } from '../../../support/systems/echo-system.ts';

describe('the head', () => {
  test('is the comments before everything else; "Shows:" is the line for lists', () => {
    const text = `# yaml-language-server: $schema=scenario.schema.json
# Shows: lookups stay correct.
#
#   Look at the ring.

# Not the head any more.
system: echo
duration: 1m # a minute
`;
    const loaded = loadScenario(text, { file: 'a.yaml', systems });
    expect(loaded.ok && loaded.scenario).toEqual({
      head: 'Shows: lookups stay correct.\n\n  Look at the ring.',
      title: 'lookups stay correct.',
      shows: 'lookups stay correct.',
      text,
      file: 'a.yaml',
    });
  });

  test('indented lines continue the text after "Shows:"', () => {
    const { shows } = parseHeader(
      '# Shows: a ring\n#   that is cut.\n# Look at: the cut.\n#   And elsewhere.\nsystem: echo\n',
    );
    expect(shows).toBe('a ring that is cut.');
    expect(parseHeader('# Nothing is said.\n').shows).toBeNull();
  });

  test('`title:` has priority; without both, the title is the file name', () => {
    const title = (text: string) => {
      const loaded = loadScenario(`${text}system: echo\nduration: 1m\n`, { file: 'a.yaml', systems });
      return loaded.ok && loaded.scenario.title;
    };
    expect(title('# Shows: pings.\ntitle: A title\n')).toBe('A title');
    expect(title('# Pings.\n')).toBe('a.yaml');
  });

  test('survives a byte order mark, empty lines before it, and other line breaks', () => {
    expect(parseHeader('\uFEFF\r\n# Shows: a.\r\n# b\r\nsystem: echo')).toEqual({ head: 'Shows: a.\nb', shows: 'a.' });
    expect(parseHeader('')).toEqual({ head: '', shows: null });
  });
});

describe('the head of a scenario', () => {
  test('is the comment that has "Shows:", or the first one', () => {
    const text =
      '%YAML 1.2\n---\n# A licence.\n\n# Expect: peace.\n#Shows: a ring  \n#   that heals.\n# More.\na: 1\n# No.';
    expect(parseHeader(text)).toEqual({
      head: 'Expect: peace.\nShows: a ring\n  that heals.\nMore.',
      shows: 'a ring that heals.',
    });
    expect(parseHeader('\n# One.\n\n# Two.\na: 1\n# Shows: nothing.')).toEqual({ head: 'One.', shows: null });
  });

  test('has parts that go on while their lines are indented further', () => {
    expect(headerSections(' Look at: a\n  b\n   c\n d\nExpect: e\n  \n  f\nShows:\nShows: g\n h')).toEqual([
      ['Look at', 'a b c'],
      ['Expect', 'e'],
      ['Shows', 'g h'],
    ]);
  });
});

test.each(['---\n', '%YAML 1.2\n---\n', '# SPDX-License-Identifier: MIT\n# Copyright 2026\n\n'])(
  'the title is found after %j',
  (start) => {
    expect(parseHeader(`${start}# Shows: a ring.\nsystem: echo\n`)).toEqual({
      head: 'Shows: a ring.',
      shows: 'a ring.',
    });
  },
);
