import { describe, expect, test } from 'vitest';
import { sim } from '../../support/cli/fake-shell.ts';
import { customGreeters } from '../custom-greeters.ts';
import { answerTo } from '../sessions.ts';
import { compareTranscript, copiedFolder } from '../transcript.ts';

const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nnetwork: { latency: 10ms }\nexpect: [{ all are up: always }]\n';
const env = copiedFolder({
  'few.yaml': FEW,
  'asks.yaml': `${FEW}script: [{ at: 500ms, greet: { node: greeter-0, target: 1 } }]\nfaults: [{ at: 2s, crash: greeter-1 }]\n`,
});

test('unusual diff', () => compareTranscript(`${import.meta.dirname}/testdata/small-runs.txt`, { env }));

describe('diff', () => {
  const patience = (ctx: { config: { patienceUs: number } }) => ctx.config.patienceUs / 1000;
  const OTHER = 'diff few.yaml --set config.patience=1ms';

  test('finds a state that differs although all events are the same', async () => {
    const systems = customGreeters((state, ctx) => (ctx.self === 1 ? { ...state, patience: patience(ctx) } : state));
    expect(await answerTo(OTHER, { env, systems })).toMatchInlineSnapshot(`
      "The first state that differs: greeter-1, after event 4, at 1s
        patience: 500                                   | patience: 1
      No different event: 16 events to 3s, fingerprint c38587705b1f7275.
      [exit 1]"
    `);
    const { code, out } = await sim([...OTHER.split(' '), '--json'], { env, systems });
    expect([code, JSON.parse(out)]).toMatchObject([
      1,
      {
        same: false,
        state: { us: 1e6, process: 'greeter-1', differences: [{ path: 'patience', left: 500, right: 1 }] },
      },
    ]);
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
    expect(await answerTo('diff few.yaml --set config.beat=2s', { env, systems })).toMatchInlineSnapshot(`
      "  few.yaml                                        | few.yaml --set config.beat=2s

      The events are the same up to event 2.
        event 3, at 1s (1000000 us): timer of           | event 3, at 2s (2000000 us): timer of
        greeter-0: beat                                 | greeter-0: beat

      Effects
        greeter-0: tells the group all beat               greeter-0: tells the group all beat
        greeter-0: sets the timer beat to 1s            | greeter-0: sets the timer beat to 2s
        greeter-0: sends greeter-1 hello                  greeter-0: sends greeter-1 hello
        greeter-0: notes farewell                         greeter-0: notes farewell
        greeter-0: saves its state                        greeter-0: saves its state
        greeter-0: leaveGroup all                         greeter-0: leaveGroup all
        greeter-0: cancelTimer beat                       greeter-0: cancelTimer beat
        greeter-0: exit                                   greeter-0: exit
      [exit 1]"
    `);
    expect((await answerTo('diff few.yaml --set nodes=9', { env })).match(/\(no such process\)/g)).toHaveLength(6);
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
    const text = await answerTo(`${OTHER} --set nodes=2`, { env, systems });
    expect(/\n {2}patience: 500 +\| patience: 1\n/.test(text), text).toBe(isShown);
  });
});
