import { expect, test } from 'vitest';
import { systems } from '../../protocols/registry.ts';
import type { LogEntry } from '../../session/playback/event-log.ts';
import { Texts } from '../../session/view/texts.ts';
import { DROP_REASONS } from '../../sim/engine/measure/counters.ts';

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
