import { describe, expect, test, vi } from 'vitest';
import { sim } from '../../support/cli/fake-shell.ts';
import { customGreeters } from '../custom-greeters.ts';
import { copiedFolder } from '../transcript.ts';

const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nnetwork: { latency: 10ms }\nexpect: [{ all are up: always }]\n';
const env = copiedFolder({
  'few.yaml': FEW,
});

describe('a run', () => {
  test.each([
    [[], false],
    [['--json'], true],
    [['--details'], true],
    [['--definitions'], true],
    [['--gauges', '/dev/null'], true],
    [['--answers', 'all'], false],
  ])('with %j reads its gauges on the way: %s', async (options, isRead) => {
    const gauges = vi.fn(() => ({ farewells: 0 }));
    await sim(['few.yaml', '--quiet', ...options], { env, systems: customGreeters(() => undefined, { gauges }) });
    expect(gauges.mock.calls.length > 2).toBe(isRead);
  });
});
