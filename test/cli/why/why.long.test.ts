import { describe, expect, test } from 'vitest';
import { runProgram } from '../../../cli/program.ts';
import { systems as shipped } from '../../../protocols/registry.ts';
import { inShell, sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { greeters } from '../../support/systems/greeters.ts';
import { customGreeters } from '../custom-greeters.ts';
import { answerTo } from '../sessions.ts';
import { compareTranscript, copiedFolder } from '../transcript.ts';

const env = { INIT_CWD: temporaryFolder() };
const QUIET = 'system: greeters\nduration: 3s\n';
const CRASH = `${QUIET}faults: [{ at: 1s, crash: greeter-1 }]\nexpect: [{ all are up: always }]\n`;
writeFiles(env.INIT_CWD, {
  'quiet.yaml': QUIET,
  'crash.yaml': CRASH,
  'broken.yaml': `${QUIET}config: { breaksAtBeat: 1 }\n`,
});
const withMessage = (message: string) => {
  const usual = greeters.properties['all are up'];
  const check = (world: { alive(address: number): boolean }) => (world.alive(1) ? null : { message, processes: [] });
  return customGreeters(() => undefined, { properties: { 'all are up': { ...usual, check } } });
};

describe('why', () => {
  test('takes the name of a rule, and says if it was kept', async () => {
    expect(await answerTo("why broken.yaml 'valid effects' --seconds 0", { env })).toMatchInlineSnapshot(`
      "Why was "valid effects" violated at 1s?
      greeter-0 sent a request with a time-out of -1 us.
      There was no time to try everything.

        1s  timer of greeter-0: beat
      [exit 0]"
    `);
    expect(await answerTo("why quiet.yaml 'valid effects'", { env })).toBe(
      '! "valid effects" does not break in this run\n[exit 2]',
    );
  });

  test('says what a metric means that missed its bound, and passes over what holds', async () => {
    const expectations = "--set 'expect=[{ all are up: always }, { farewells: { at least: 1 } }]'";
    expect(await answerTo(`why quiet.yaml ${expectations}`, { env })).toMatchInlineSnapshot(`
      "Why did "farewells: at least 1" fail?
      0, too little.
      Who left in good order.
      [exit 0]"
    `);
  });

  test('keeps the lines of a message', async () => {
    const text = await answerTo('why crash.yaml --seconds 0', { env, systems: withMessage('one\ntwo') });
    expect(text).toMatchInlineSnapshot(`
      "Why was "all are up" violated at 1s?
      one
      two.
      What must hold: Nobody is missing.
      There was no time to try everything.
      It stayed false until the end.
      "all are up: always" failed: false at 1s.

        1s  crash greeter-1
      [exit 0]"
    `);
  });

  test('explains what failed, although an expected flaw comes earlier', async () => {
    const expectations = "--set 'expect=[{ all are up: violated }, { greeter-0 has heard a beat: never }]'";
    const faults = "--set 'faults=[{ at: 500ms, crash: greeter-1 }]'";
    expect(await answerTo(`why quiet.yaml ${expectations} ${faults} --seconds 0`, { env })).toMatchInlineSnapshot(`
      "Why was "greeter-0 has heard a beat" true at 1s?
      Beats get through.
      "greeter-0 has heard a beat: never" failed: true at 1s.

        1s  timer of greeter-0: beat
        1s  greeter-0 tells greeter-0: beat
      [exit 0]"
    `);
  });

  test('says when this property was true again, not another one', async () => {
    const faults = "--set 'faults=[{ at: 500ms, crash: { nodes: greeter-1, restart: after 2s } }]'";
    const expectations = "--set 'expect=[{ greeter-0 has heard a beat: sometimes }, { all are up: always }]'";
    expect(await answerTo(`why quiet.yaml ${faults} ${expectations} --seconds 0`, { env })).toContain(
      '\nIt was true again 2s later, at 2.5s.\n"all are up: always" failed: false at 500ms.\n',
    );
  });

  test('explains an answer that has not come in a long run', async () => {
    writeFiles(env.INIT_CWD, {
      'silent.yaml': `system: greeters
nodes: 2
duration: 5m
config: { patience: 1h, beat: 1h }
network: { latency: 1h }
script: [{ at: 1s, greet: { node: greeter-0, target: 1 } }]
`,
    });
    expect(await answerTo('why silent.yaml 0', { env, tickMs: 0 })).toMatchInlineSnapshot(`
      "#0, greeter-0: greet 1. Why no answer?
      greeter-0 was asked at 1s, and never answered.
      It needs no fault, no lost message and no other question. The protocol did it
      with all 4 sets of delays that were tried.

        1s  a client asks greeter-0: greet 1
      [exit 0]"
    `);
  });

  test('looks for causes for its seconds from the first sentence on', async () => {
    const causesAfter = async (ms: number) => {
      let readings = 0;
      const nowMs = () => 7_000 + (readings++ === 0 ? 0 : ms);
      const args = ['why', 'crash.yaml', '--seconds', '2', '--json'];
      const { out } = await inShell((shell) => runProgram(args, { ...shell, nowMs }), { env });
      return JSON.parse(out).causes;
    };
    expect(await causesAfter(2_000)).toEqual([]);
    expect(await causesAfter(1_999)).toMatchInlineSnapshot(`
      [
        {
          "faults": [
            {
              "after-event": 6,
              "skip": 3,
            },
          ],
          "text": "Without "crash greeter-1" at 1s, it would not have happened.",
        },
      ]
    `);
  });
});

describe('with other scenarios', () => {
  const FEW =
    'system: greeters\nnodes: 2\nduration: 3s\nnetwork: { latency: 10ms }\nexpect: [{ all are up: always }]\n';
  const env = copiedFolder({
    'few.yaml': FEW,
    'asks.yaml': `${FEW}script: [{ at: 500ms, greet: { node: greeter-0, target: 1 } }]\nfaults: [{ at: 2s, crash: greeter-1 }]\n`,
  });

  test('unusual why', () => compareTranscript(`${import.meta.dirname}/testdata/small-runs.txt`, { env }));

  test('why names the setting that cures a flaw', async () => {
    const { out } = await sim(['why', 'supernode-crossed-answers', '--json'], { env, systems: shipped, tickMs: 0 });
    expect(JSON.parse(out).cure).toMatchInlineSnapshot(`
    [
      "traits.answersEchoId=true",
    ]
  `);
  });
});
