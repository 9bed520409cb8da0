import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { Simulation } from '../../../sim/index.ts';
import { Recorder } from '../../../sim/recording/recorder.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { sim } from '../../support/cli/fake-shell.ts';
import { loadText } from '../../support/load-text.ts';
import { customGreeters } from '../custom-greeters.ts';
import { outputOf } from '../sessions.ts';
import { compareTranscript, copiedFolder } from '../transcript.ts';
import { greetersWith } from './support.ts';

const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nnetwork: { latency: 10ms }\n';
const env = copiedFolder({
  'few.yaml': FEW,
  'asks.yaml': `${FEW}script: [{ at: 500ms, greet: { node: greeter-0, target: 1 } }]\nfaults: [{ at: 2s, crash: greeter-1 }]\n`,
  'long.yaml': 'system: greeters\nnodes: 1\nduration: 10h\n',
});
const signal = { name: 'SIGTERM', afterTurns: 1 } as const;

describe('diff', () => {
  test('ends at a signal, and says how far both runs are the same', async () => {
    expect(await outputOf('diff long.yaml', { env, signal })).toMatch(
      /^The events are identical: [\d,]+ events up to [\w.]+, fingerprint \w+\.\n.*not compared: interrupted\.\n\[exit 143\]$/,
    );
  });

  test('prints no JSON after a signal', async () => {
    expect(await outputOf('diff long.yaml --json', { env, signal })).toBe('[exit 143]');
  });

  test.each([0, 1])('finds that greeter-%i has another state from its start', async (address) => {
    const systems = greetersWith((patienceUs, self) => (self === address ? { patienceUs } : {}));
    const { code, out } = await sim(['diff', 'few.yaml', '--set', 'config.patience=1ms', '--json'], { env, systems });
    const differences = [{ path: 'patienceUs', left: 500_000, right: 1_000 }];
    expect(code).toBe(1);
    expect(JSON.parse(out).state).toEqual({ event: 2, us: 0, process: `greeter-${address}`, differences });
  });

  test.each([0, 1])('names the very event after which greeter-%i has another state', async (address) => {
    const systems = customGreeters((state, { self, config }) =>
      self === address ? { ...state, patienceUs: config.patienceUs } : state,
    );
    const { out } = await sim(['diff', 'few.yaml', '--set', 'config.patience=1ms', '--json'], { env, systems });
    expect(JSON.parse(out).state).toMatchObject({ event: 3 + address, process: `greeter-${address}` });
  });

  test.each(['--until 2s', '--set duration=2s'])('with %s says that the rest was not compared', async (options) => {
    expect(await outputOf(`diff few.yaml ${options}`, { env })).toMatch(
      /^The events are identical: 10 events up to 2s.*\nEvents after 2s were not compared/,
    );
  });

  const patience = (ctx: { config: { patienceUs: number } }) => ctx.config.patienceUs / 1000;
  const OTHER = 'diff few.yaml --set config.patience=1ms';

  test('finds a state that differs although all events are the same', async () => {
    const systems = customGreeters((state, ctx) => (ctx.self === 1 ? { ...state, patience: patience(ctx) } : state));
    expect(await outputOf(OTHER, { env, systems })).toMatch(
      /^The first state that differs: greeter-1, after event 4, at 1s\n +patience: 500 +\| patience: 1\nThe events are identical.*\n\[exit 1\]$/,
    );
  });

  test('shows all effects of the first event that differs, and the states of six processes', async () => {
    const systems = customGreeters((state, ctx) => {
      ctx.send(1, { kind: 'hello' });
      ctx.note({ kind: 'farewell' });
      ctx.save({ starts: 1 });
      ctx.leaveGroup('all');
      ctx.cancelTimer('beat');
      ctx.exit();
      return state;
    });
    expect(await outputOf('diff few.yaml --set config.beat=2s', { env, systems })).toMatchInlineSnapshot(`
      "  few.yaml                                        | few.yaml --set config.beat=2s

      The runs diverge after event 2.
        event 3, at 1s (1000000 us): timer of           | event 3, at 2s (2000000 us): timer of
        greeter-0: beat                                 | greeter-0: beat

      Effects
        greeter-0: multicasts "beat" to the group all     greeter-0: multicasts "beat" to the group all
        greeter-0: sets the timer "beat" to 1s          | greeter-0: sets the timer "beat" to 2s
        greeter-0: sends "hello" to greeter-1             greeter-0: sends "hello" to greeter-1
        greeter-0: notes "farewell"                       greeter-0: notes "farewell"
        greeter-0: saves {starts: 1}                      greeter-0: saves {starts: 1}
        greeter-0: leaves the group all                   greeter-0: leaves the group all
        greeter-0: cancels the timer "beat"               greeter-0: cancels the timer "beat"
        greeter-0: exits                                  greeter-0: exits
      [exit 1]"
    `);
    expect((await outputOf('diff few.yaml --set nodes=9', { env })).match(/\(no such process\)/g)).toHaveLength(6);
  });

  test.each([
    [{ kind: 'hello', patience: 1 }, true],
    [{ kind: 'welcome', patience: 1 }, false],
  ])('shows how a message differs from %j: %s', async (other, isShown) => {
    const systems = customGreeters((_, ctx) => {
      const isOther = patience(ctx) === 1;
      ctx.setTimer((isOther ? other : { kind: 'hello', patience: 500 }) as never, isOther ? 1 : 2);
      return undefined;
    });
    const text = await outputOf(`${OTHER} --set nodes=2`, { env, systems });
    expect(/\n {2}patience: 500 +\| patience: 1\n/.test(text), text).toBe(isShown);
  });

  test('has its headings in colour on a terminal, whose width it takes', async () => {
    const setting = { env, isTerminal: true, columns: 70 };
    expect(await outputOf('diff few.yaml --set config.breaksAtBeat=1', setting)).toMatchInlineSnapshot(`
      "<heading>  few.yaml                         | few.yaml --set</>
      <heading>                                   | config.breaksAtBeat=1</>

      <heading>The first state that differs: greeter-0, after event 3, at 1s</>
        beats: 1                         | beats: 0

      <heading>The runs diverge after event 3.</>
        event 4, at 1s (1000000 us):     | the run ends here: greeter-0
        timer of greeter-1: beat         | sent a request with a timeout of
                                         | -1 us, expected more than 0 us
                                         | (onTimer test/support/systems/gr
                                         | eeters.ts:49:11)

      <heading>Effects</>
        greeter-1: multicasts "beat" to  | (nothing)
        the group all                    |
        greeter-1: sets the timer "beat" | (nothing)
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

test('diff', () => compareTranscript(`${import.meta.dirname}/testdata/diff.txt`, { env }));

describe('diff of a recording and its scenario', () => {
  beforeAll(() => {
    const origin = { engine: '9.0.0', scenario: { file: 'few.yaml', text: FEW }, seed: null, overrides: [] };
    const recorder = new Recorder(new Simulation(loadText(FEW).plan), origin);
    const save = (name: string) =>
      writeFileSync(join(env.INIT_CWD, name), recordingText(recorder.recording('stopped')));
    recorder.play(1_500_000);
    save('short.recording');
    recorder.inject({ kind: 'crash', who: [{ kind: 'all' }], restartAfterUs: null, guard: false }, 'crash all');
    recorder.play(3_000_000);
    save('injected.recording');
  });

  test('shows what a user injected', async () => {
    expect(await outputOf('diff injected.recording few.yaml', { env })).toMatch(
      /greeter-1, down +\| greeter-1, up\n.*\[exit 1\]$/s,
    );
  });

  test('says that a shorter recording has nothing more', async () => {
    expect(await outputOf('diff short.recording few.yaml', { env })).toMatch(/no further event, at 1.5s +\| event \d+/);
  });

  test('does not edit the recording', async () => {
    expect(await outputOf('diff few.yaml short.recording --seed 4', { env })).toBe(
      '! short.recording: a recording cannot be edited; --seed 4 works only with scenarios\n!   hint: replay takes these options, and its --record saves the changed run\n[exit 2]',
    );
  });
});
