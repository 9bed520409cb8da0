import { expect, test } from 'vitest';
import { Engine } from '../../../../sim/engine/engine.ts';
import { PendingRequest } from '../../../../sim/engine/network/request.ts';
import { Stream } from '../../../../sim/random/stream.ts';
import { planFor } from '../../../support/engine/scripted-runs.ts';

test('the table of connections agrees with plain lists, also for many processes', () => {
  const { connections, table } = new Engine(planFor({ nodes: 130 }), {});
  const requests = connections.table;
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
      open.length < 12
        ? new PendingRequest(requests.reserveId(), address, random.pick(addresses), { kind: 'a' }, 0)
        : random.pick(open);
    if (!open.includes(request)) {
      requests.add(request);
      open.unshift(request);
    } else if (choice === 0) {
      compare(ids(requests.acceptedBy(address)), ids(accepted.filter(({ to }) => to === address)));
    } else if (choice > 4) {
      requests.accept(request);
      accepted = [request, ...accepted.filter((each) => each !== request)];
    } else {
      requests.remove(request);
      [open, accepted] = [open, accepted].map((list) => list.filter((each) => each !== request));
      compare(String(requests.get(request.id)), 'null');
    }
    compare(ids(requests.openedBy(address)), ids(open.filter(({ from }) => from === address)));
  }
  expect(wrong).toEqual([]);
  // Slots are used again.
  expect(requests.snapshot().slots.length).toBeLessThan(100);
});
