import { expect, test } from 'vitest';
import { listPeers } from '../../../player/view-model/peers.ts';
import { playerOf, QUIET } from '../open.ts';

test('the list follows the run forwards and backwards, and earlier lists stay as they were', () => {
  const faults = '[ { at: 1s, pause: greeter-0 }, { at: 2s, crash: greeter-1 }, { at: 3s, join: {} } ]';
  const player = playerOf(`${QUIET}faults: ${faults}`);
  const lists = [0, 3, 1, 3, 0].map((seconds) => {
    player.goToTime(seconds * 1e6);
    player.finishSeek();
    return listPeers(player.simulation);
  });
  expect(lists.map(({ peers, live, down }) => `${peers.map(({ status }) => status)} ${live} ${down}`)).toEqual([
    'up,up,up 3 0',
    'paused,down,up,up 3 1',
    'paused,up,up 3 0',
    'paused,down,up,up 3 1',
    'up,up,up 3 0',
  ]);
});
