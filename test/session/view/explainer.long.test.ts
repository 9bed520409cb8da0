import { expect, test } from 'vitest';
import { open } from '../open.ts';

test('"why?" tries the causes in turn, and the first one again after a new question', () => {
  const text = `system: chord
duration: 11s
config: { idBits: 8, ids: [ 20, 60, 100, 140, 180 ], successors: 2, stabilize: 5s }
faults: [ { at: 10s, crash: 60 }, { at: 10.1s, crash: 100 } ]
expect: { one live successor: always }`;
  const { act } = open(text);
  act({ kind: 'goTo', timeUs: 11e6 }, { kind: 'why' });
  const next = () => act({ kind: 'without' }).view.timeline.injections[0].label.match(/\d+/)?.[0];
  expect([next(), next(), next()]).toEqual(['60', '100', '60']);
  act({ kind: 'switchTo', timeline: 0 }, { kind: 'goTo', timeUs: 11e6 }, { kind: 'why' });
  expect(next()).toBe('60');
});
