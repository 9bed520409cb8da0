import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { FreshProcess } from '../../../cli/verify/fresh-process.ts';
import { InternalError } from '../../../loader/process/errors.ts';
import { outOfMemory } from '../../../loader/process/memory.ts';
import { digestRun } from '../../../sim/tools/compare/run-digest.ts';
import { planFrom } from '../../support/sim/recordings.ts';
import { type Child, children } from './fake-child.ts';

const FEW = 'system: greeters\nseed: 2\nnodes: 2\nduration: 3s\n';

describe('the other process', () => {
  const REQUEST = { file: 'few.yaml', text: FEW, overrides: [], seed: '1', untilUs: null, atMost: null };
  const exits = (code: number) => (child: Child) => {
    child.exitCode = code;
    child.emit('exit', code);
  };

  test.each<[string, (child: Child) => unknown, string | null]>([
    ['ends', exits(1), 'the fresh process ended with code 1'],
    ['cannot be reached', (child) => child.emit('error', new Error('no channel')), 'no channel'],
    ['has an error', (child) => child.emit('message', { error: 'no run' }), 'no run'],
    ['has no memory left', exits(2), null],
  ])('that %s is an error here', async (_, act, message) => {
    children((_request, child) => act(child));
    const error = await new FreshProcess(null).track(REQUEST).catch((found: unknown) => found);
    expect(error).toEqual(message === null ? outOfMemory() : new InternalError(`in a fresh process: ${message}`));
  });

  test('gets no request before it is ready, and does not fail when it is ended', async () => {
    const all = children(() => {}, false);
    const fresh = new FreshProcess(null);
    const settled = vi.fn();
    const turn = () => new Promise((resolve) => setImmediate(resolve));
    void fresh.track(REQUEST).then(settled, settled);
    await turn();
    expect(all[0].requests).toEqual([]);
    all[0].emit('message', 'ready');
    await turn();
    fresh.close();
    all[0].emit('exit', null);
    await turn();
    expect(all[0].requests).toEqual([REQUEST]);
    expect(all[0].isEnded).toBe(true);
    expect(settled.mock.calls).toEqual([]);
  });
});

test('a fresh process keeps to the limits of each request, and says what it cannot run', async () => {
  const fresh = new FreshProcess(null);
  onTestFinished(() => fresh.close());
  const text = 'system: gossip\nnodes: 3\nduration: 30s\n';
  const request = { file: 'a.yaml', text, overrides: [], seed: '4', untilUs: null, atMost: null };
  const plan = planFrom(text, [], '4');
  expect(await fresh.track(request)).toEqual(digestRun(plan));
  expect(await fresh.track({ ...request, untilUs: 9e6 })).toEqual(digestRun(plan, 9e6));
  expect(await fresh.track({ ...request, atMost: 2 })).toEqual(digestRun(plan, Infinity, 2));
  await expect(fresh.track({ ...request, overrides: ['duration=soon'] })).rejects.toThrow(
    'in a fresh process: the scenario is valid in one process and invalid in another',
  );
  const crowded = 'system: chord\nduration: 1s\nfaults: [{ after-event: 30, join: { via: absent } }]\n';
  await expect(fresh.track({ ...request, text: crowded })).rejects.toThrow(/^in a fresh process: \w*Error: .*absent/);
});
