import { describe, expect, test } from 'vitest';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { greeter, greeters } from '../../support/systems/greeters.ts';
import { customGreeters } from '../custom-greeters.ts';
import { answerTo } from '../sessions.ts';
import { compareTranscript } from '../transcript.ts';

const env = { INIT_CWD: temporaryFolder() };
const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nnetwork: { latency: 10ms }\n';
writeFiles(env.INIT_CWD, { 'few.yaml': FEW, 'long.yaml': 'system: greeters\nnodes: 1\nduration: 10h\n' });
const signal = { name: 'SIGTERM', afterTurns: 1 } as const;

/** Greeters whose first state has more in it, and that count their inputs. */
function greetersWith(more: (patienceUs: number, self: number) => object = () => ({}), others: object = {}) {
  const seen = { inputs: 0 };
  const machine: typeof greeter = {
    start: (boot, durable, ctx) => ({ ...greeter.start(boot, durable, ctx), ...more(ctx.config.patienceUs, ctx.self) }),
    handle(state, input, ctx) {
      seen.inputs++;
      return greeter.handle(state, input, ctx);
    },
  };
  const roles = { greeter: { ...greeters.roles.greeter, machine } };
  return { seen, systems: customGreeters(() => undefined, { roles, ...others }) };
}

describe('diff', () => {
  test('ends at a signal, and says how far both runs are the same', async () => {
    expect(await answerTo('diff long.yaml', { env, signal })).toMatch(
      /^No different event: [\d,]+ events to [\w.]+, fingerprint \w+\.\n.*not compared: interrupted\.\n\[exit 143\]$/,
    );
  });

  test('prints no JSON after a signal', async () => {
    expect(await answerTo('diff long.yaml --json', { env, signal })).toBe('[exit 143]');
  });

  test.each([0, 1])('finds that greeter-%i has another state from its start', async (address) => {
    const { systems } = greetersWith((patienceUs, self) => (self === address ? { patienceUs } : {}));
    const { code, out } = await sim(['diff', 'few.yaml', '--set', 'config.patience=1ms', '--json'], { env, systems });
    const differences = [{ path: 'patienceUs', left: 500_000, right: 1_000 }];
    expect([code, JSON.parse(out).state]).toEqual([1, { event: 2, us: 0, process: `greeter-${address}`, differences }]);
  });

  test.each([0, 1])('names the very event after which greeter-%i has another state', async (address) => {
    const systems = customGreeters((state, { self, config }) =>
      self === address ? { ...state, patienceUs: config.patienceUs } : state,
    );
    const { out } = await sim(['diff', 'few.yaml', '--set', 'config.patience=1ms', '--json'], { env, systems });
    expect(JSON.parse(out).state).toMatchObject({ event: 3 + address, process: `greeter-${address}` });
  });

  test('of runs with different durations compares up to the shorter one', async () => {
    const shorter = await answerTo('diff few.yaml --until 2s', { env });
    expect([shorter, await answerTo('diff few.yaml --set duration=2s', { env })]).toEqual([
      expect.stringMatching(/^No different event: 10 events to 2s/),
      shorter,
    ]);
  });

  test('has its headings in colour on a terminal, whose width it takes', async () => {
    const setting = { env, isTerminal: true, columns: 70 };
    expect(await answerTo('diff few.yaml --set config.breaksAtBeat=1', setting)).toMatchInlineSnapshot(`
      "<heading>  few.yaml                         | few.yaml --set</>
      <heading>                                   | config.breaksAtBeat=1</>

      <heading>The first state that differs: greeter-0, after event 3, at 1s</>
        beats: 1                         | beats: 0

      <heading>The events are the same up to event 3.</>
        event 4, at 1s (1000000 us):     | the run ends here: greeter-0
        timer of greeter-1: beat         | sent a request with a time-out
                                         | of -1 us

      <heading>Effects</>
        greeter-1: tells the group all   | (nothing)
        beat                             |
        greeter-1: sets the timer beat   | (nothing)
        to 1s                            |

      <heading>States that differ</>
        greeter-0, up                      greeter-0, up
        beats: 1                         | beats: 0
        greeter-1, up                      greeter-1, up
        beats: 1                         | beats: 0
      [exit 1]"
    `);
  });
});

test('diff', () => compareTranscript(`${import.meta.dirname}/testdata/diff.txt`));
