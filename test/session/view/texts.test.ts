import { expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { isLostInTransit, type LogEntry } from '../../../session/playback/event-log.ts';
import { Texts } from '../../../session/view/texts.ts';
import { DROP_REASONS } from '../../../sim/engine/measure/counters.ts';
import { loadText } from '../../support/load-text.ts';
import { entryWith } from '../fixtures.ts';
import { playerOf, QUIET } from '../open.ts';

test('each way to lose a message has its words in the log', () => {
  const system = systems.get('gossip');
  if (system === undefined) throw new Error('there is no gossip');
  const texts = new Texts(system, { size: 0 } as never);
  const said = DROP_REASONS.map((detail) => texts.entry({ kind: 'loss', subject: null, detail, peer: 0 } as LogEntry));
  expect(said).toEqual([
    ', lost on the way',
    ', cut off',
    ', stopped by the NAT of the receiver',
    ', the receiver is down',
    ', too late',
    ', no such process',
    ', dropped by hand',
    ', never sent',
  ]);
});

const { plan } = loadText(QUIET);
const texts = new Texts(plan.system, playerOf(QUIET).simulation.world);

test('texts have a name for any address, and words for any loss', () => {
  expect([-1, 0, 2, 3].map((address) => texts.name(address))).toEqual(['', 'greeter-0', 'greeter-2', '#3']);
  expect([texts.message(null), texts.timer(undefined)]).toEqual(['', '']);
  const losses = ['lost', 'cut', 'removed', 'dead', 'eaten'].map((detail) =>
    entryWith({ kind: 'loss', subject: { kind: 'beat' }, detail }),
  );
  expect(losses.map((entry) => [texts.entry(entry), isLostInTransit(entry)])).toEqual([
    ['beat, lost on the way', true],
    ['beat, cut off', true],
    ['beat, dropped by hand', true],
    ['beat, the receiver is down', false],
    ['beat, eaten', false],
  ]);
});
