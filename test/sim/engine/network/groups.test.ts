import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Groups } from '../../../../sim/engine/network/groups.ts';

const ADDRESSES = [0, 2, 10];

const command = fc.record({
  action: fc.constantFrom('join', 'join', 'leave', 'leaveAll', 'save', 'restore', 'list'),
  address: fc.constantFrom(...ADDRESSES),
  group: fc.constantFrom('a', 'b'),
  which: fc.nat(),
});

test('groups agree with a list of their joins, also from checkpoints', async () => {
  await fc.assert(
    fc.property(fc.array(command, { minLength: 30, maxLength: 40 }), (commands) => {
      const groups = new Groups();
      let joins = [];
      const saved = [{ joins, snapshot: groups.snapshot() }];
      for (const { action, address, group, which } of commands) {
        const isMember = (who: number) => joins.some((join) => join.address === who && join.group === group);
        if (action === 'list') {
          expect(groups.list(group)).toEqual(ADDRESSES.filter(isMember));
          expect(groups.isMember(address, group)).toBe(isMember(address));
        } else if (action === 'save') saved.push({ joins, snapshot: groups.snapshot() });
        else if (action === 'restore') {
          groups.restore(saved[which % saved.length].snapshot);
          ({ joins } = saved[which % saved.length]);
        } else {
          groups[action](address, group);
          joins = joins.filter((join) => join.address !== address || (action !== 'leaveAll' && join.group !== group));
          if (action === 'join') joins.push({ address, group });
        }
      }
    }),
  );
});
