import { describe, expect, test } from 'vitest';
import { greeters } from '../../support/systems/greeters.ts';
import { customGreeters } from '../custom-greeters.ts';
import { answerTo } from '../sessions.ts';
import { copiedFolder } from '../transcript.ts';

const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nnetwork: { latency: 10ms }\nexpect: [{ all are up: always }]\n';
const env = copiedFolder({
  'few.yaml': FEW,
});

describe('check', () => {
  test('reports a handler that throws', async () => {
    const systems = customGreeters(() => {
      throw Object.assign(new Error('no beat'), { stack: '' });
    });
    expect(await answerTo('check few.yaml --quiet', { env, systems })).toMatchInlineSnapshot(`
      "! few.yaml: the system broke the rule "no exception": greeter-0 threw: no beat
      [exit 1]"
    `);
  });

  test('says that it has not tried all values of a draw', async () => {
    const systems = customGreeters((state, ctx) => ({ ...state, drawn: ctx.random.int(1_000_000) }));
    expect(await answerTo('check few.yaml --depth 1 --quiet', { env, systems })).toContain(
      '\n  some random draws have too many values; not all of them were tried\n',
    );
  });

  test.each([
    [[], /1\. .*\n\[exit 1\]$/],
    [[0], /\n {4}greeter-0: x{300}…\n\[exit 1\]$/],
  ])('shows the beginning of the states of %j', async (processes, end) => {
    const check = (world: { process(address: number): { state: { beats: number } } }) =>
      world.process(0).state.beats === 0 ? null : { message: 'it has beaten', processes };
    const describe = { ...greeters.describe, state: () => 'x'.repeat(301) };
    const systems = customGreeters(() => undefined, {
      describe,
      properties: { 'all are up': { description: 'A test.', check } },
    });
    expect(await answerTo('check few.yaml --quiet', { env, systems })).toMatch(end);
  });
});
