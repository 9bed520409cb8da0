import { expect, test } from 'vitest';
import { Engine } from '../../../../sim/engine/engine.ts';
import type { PendingRequest } from '../../../../sim/engine/network/request-table.ts';
import { Stream } from '../../../../sim/random/stream.ts';
import { planFor } from '../../../support/engine/scripted-runs.ts';

test('the table of requests agrees with plain lists, also for many processes', () => {
  const { transport, table } = new Engine(planFor({ nodes: 130 }), {});
  const { requests } = transport;
  const random = new Stream(3);
  const addresses = [0, 64, 129];
  table.incarnations.fill(1);
  const ids = (list: readonly PendingRequest[]) => list.map(({ id }) => id).join();
  let [open, accepted] = [[] as PendingRequest[], [] as PendingRequest[]];
  const wrong: string[] = [];
  const compare = (found: string, expected: string) => found === expected || wrong.push(`${found} is not ${expected}`);
  for (let step = 0; step < 1_500; step++) {
    const [address, choice] = [random.pick(addresses), random.int(10)];
    const request =
      open.length < 12 ? requests.open(address, random.pick(addresses), { kind: 'a' }, 0) : random.pick(open);
    if (!open.includes(request)) open.unshift(request);
    else if (choice === 0) {
      compare(ids(requests.takeAccepted(address)), ids(accepted.filter(({ to }) => to === address)));
      accepted = accepted.filter(({ to }) => to !== address);
    } else if (request.acceptedBy === 0 && choice > 2) {
      requests.accept(request, request.to);
      accepted.unshift(request);
    } else {
      requests.close(request);
      [open, accepted] = [open, accepted].map((list) => list.filter((each) => each !== request));
      compare(String(requests.get(request.id)), 'null');
    }
    compare(ids(requests.of(address)), ids(open.filter(({ from }) => from === address)));
  }
  expect(wrong).toEqual([]);
  // Slots are used again.
  expect(requests.snapshot().slots.length).toBeLessThan(100);
});
