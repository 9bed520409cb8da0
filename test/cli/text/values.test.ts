import { expect, test } from 'vitest';
import { valueLines } from '../../../cli/text/values.ts';
import { textOf } from './sections.ts';

test('metrics have titles only if there are several groups', () => {
  const value = (name: string, parts: object = {}) => ({
    name,
    kind: 'summary',
    fromUs: 0,
    value: null,
    unit: '',
    description: 'Its meaning.',
    ...parts,
  });
  const whole = [value('none'), value('healing', { unended: true })];
  const gauges = [
    value('unread', { kind: 'gauge' }),
    value('load', { kind: 'gauge', value: 3, unit: 'jobs', readings: { mean: 2, min: 1, max: 4 } }),
  ];
  const texts = [
    textOf(valueLines, { values: whole, measuredFromUs: 0 }),
    textOf(valueLines, { values: [value('rate', { fromUs: 1, value: 2 }), ...gauges], measuredFromUs: 1 }),
  ];
  expect(texts.join('\n\n')).toMatchInlineSnapshot(`
    "  none               –
      healing  did not end

      <dim>from 1us on:</>
        rate  2
      <dim>gauges, read from 1us on:</>
        <dim></>        <dim>at the end</>  <dim></>      <dim>mean</>  <dim>least</>  <dim>greatest</>
        unread           –           –      –         –
        load             3  jobs     2      1         4"
  `);
});
