/** `test/e2e/package` checks the exported types, with the packed package. */
import { describe, expect, test } from 'vitest';
import { textOf } from './support.ts';

describe.each(['0.4.0', '0.5.0', '0.6.0', '0.8.0', '0.9.0'])('the values that version %s exported', (version) => {
  const entries = Object.entries<{ values: string[] }>(JSON.parse(textOf(`../${version}/lists/exports.json`)));

  test.each(entries)('are still in %s', async (entry, { values }) => {
    const exported = await import(`../../lib/${entry.split('/')[1] ?? 'index'}.ts`);
    expect(Object.keys(exported)).toEqual(expect.arrayContaining(values));
  });
});
