import { expect, test } from 'vitest';
import { HOPS } from '../../../player/pacing/speed.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';

test('the headline names all faults of one instant, and no earlier one', () => {
  const { press, select, view } = openScenario(
    'system: chord\nduration: 20s\nnodes: 9\nfaults: { at: 1990ms, crash: n8 }\n',
    { speed: HOPS },
  );
  press(...at('2s'));
  const headlines = ['n1', 'n2', 'n3', 'n4'].map((name) => {
    select(name);
    press('x', 'c');
    return view().sentence;
  });
  expect(headlines).toEqual([
    'Fault: n1 crashed',
    'Faults: n1 crashed; n2 crashed',
    'Faults: n1 crashed; n2 crashed; n3 crashed',
    '4 faults; latest: n4 crashed',
  ]);
});
