import { describe, expect, test } from 'vitest';
import { formatRecordingProblem, locatePath } from '../../../sim/recording/source-location.ts';

describe('the place of a mistake', () => {
  const TEXT = '# A comment\na:\n  b: [ 1, 2 ]\n  block: |\n\n      first\n  line: text\n  last: |\n';

  test('is that of its value, of its key, or of the nearest value around it', () => {
    const places = [
      locatePath(TEXT, ['a', 'b', 1]),
      locatePath(TEXT, ['a'], 'line'),
      locatePath(TEXT, ['a', 'b', 2, 'c']),
    ];
    expect(
      [...places, locatePath(TEXT, ['z']), locatePath('', ['z'])].map(({ line, column }) => `${line}:${column}`),
    ).toEqual(['3:11', '7:3', '3:6', '2:1', '1:1']);
  });

  test.each([
    ['block', { line: 2, column: 3 }, 'f:6:9: a.block: wrong'],
    ['block', undefined, 'f:4:10: a.block: wrong'],
    ['line', { line: 2, column: 3 }, 'f:7:9: a.line: wrong'],
    ['last', { line: 1, column: 1 }, 'f:9:1: a.last: wrong'],
  ])('may be within a block: %s, %j', (key, inside, expected) => {
    expect(formatRecordingProblem('f', TEXT, { path: ['a', key], what: 'wrong', ...(inside && { inside }) })).toBe(
      expected,
    );
  });
});
