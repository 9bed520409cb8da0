// The mechanism, with a small program that needs no language runtime.
import { afterEach, describe, expect, test } from 'vitest';
import { defineHostedMachine, feed, startProgram } from '../../../extensions/hosted/machine.ts';
import { stopProcesses } from '../../../extensions/hosted/processes.ts';
import { missingProgram, type Program } from '../../../extensions/hosted/program.ts';
import { Simulation } from '../../../sim/index.ts';
import { defineSystem } from '../../../sim/protocol.ts';
import { explainRecordedOnly, withRecordedOutputs } from '../../../sim/recording/outputs.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import { Recorder } from '../../../sim/recording/recorder.ts';
import { Replay } from '../../../sim/recording/replay.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';

afterEach(stopProcesses);

let programs = 0;

/** Every 100 ms, it tells the next node how many lines it has read. */
function counter(say = (count: number) => `${count}`) {
  const counts = { steps: 0, live: 0 };
  const clocks: { atUs: number; wallOffsetUs: number }[] = [];
  const program: Program = {
    name: 'counter',
    identity: `counter ${programs++}`,
    start() {
      counts.live++;
      let [read, wakeUs] = [0, 0];
      return {
        step(atUs, line, wallOffsetUs = 0) {
          counts.steps++;
          clocks.push({ atUs, wallOffsetUs });
          if (line !== null) read++;
          const isDue = atUs >= wakeUs;
          if (isDue) wakeUs = atUs + 100_000;
          return { lines: isDue ? [say(read)] : [], log: [], wakeUs, exit: null };
        },
        stop: () => void counts.live--,
      };
    },
  };
  return { program, counts, clocks };
}

function planOf(program: Program, more = '') {
  const run = (before, line, ctx) => {
    const { hosted, output } = feed(before, line, ctx);
    for (const text of output.lines) ctx.send((ctx.self + 1) % ctx.config.nodes, { kind: 'line', text });
    return hosted;
  };
  const peer = defineHostedMachine(program, {
    start: (_boot, _saved, ctx) => run(startProgram(program, `n${ctx.self}`, ctx), null, ctx),
    onDatagram: (state, { message }, ctx) => run(state, message.text, ctx),
    onTimer: (state, _, ctx) => run(state, null, ctx),
  });
  const systems = new Map([['counter', defineSystem({ name: 'counter', roles: { peer } })]]);
  const loaded = loadScenario(`system: counter\nnodes: 3\nduration: 2s\n${more}`, { file: 'test', systems });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return loaded.plan;
}

const CRASH = { kind: 'crash', who: [{ kind: 'name', name: 'peer-0' }], restartAfterUs: 200_000, guard: false };

function finish(simulation: Simulation, crashAtUs?: number): string {
  if (crashAtUs !== undefined) {
    simulation.runUntil(crashAtUs);
    simulation.inject(CRASH, 'crash');
  }
  simulation.run();
  return simulation.fingerprint;
}

test('the fingerprint covers what the code writes, even if all events are the same', () => {
  const [one, same, other] = [counter(), counter(), counter((count) => `${count}!`)].map(({ program }) =>
    finish(new Simulation(planOf(program))),
  );
  expect(same).toBe(one);
  expect(other).not.toBe(one);
});

describe('going back', () => {
  test('and playing the same run again runs no code', () => {
    const { program, counts } = counter();
    const simulation = new Simulation(planOf(program));
    const start = simulation.snapshot();
    const first = finish(simulation);
    const { steps } = counts;
    simulation.restore(start);
    expect(finish(simulation)).toBe(first);
    expect(finish(new Simulation(planOf(program)))).toBe(first);
    expect(counts.steps).toBe(steps);
  });

  test.each([50_000, 1_000_000, 1_750_000])('and branching at %d us gives the run that never went back', (us) => {
    const simulation = new Simulation(planOf(counter().program));
    const start = simulation.snapshot();
    finish(simulation);
    simulation.restore(start);
    expect(finish(simulation, us)).toBe(finish(new Simulation(planOf(counter().program)), us));
  });

  test('catches code that is not deterministic, with both outputs', () => {
    let calls = 0;
    const plan = planOf(counter(() => `call ${++calls}`).program);
    finish(new Simulation(plan));
    expect(() => finish(new Simulation(plan), 1_000_000)).toThrow(
      /counter is not deterministic.*first time: +call \d\n +second time: call \d\d/s,
    );
  });
});

test('rerunsCode runs known steps again, and compares them', () => {
  let calls = 0;
  const plan = planOf(counter(() => `call ${++calls}`).program);
  const first = finish(new Simulation(plan));
  expect(finish(new Simulation(plan))).toBe(first);
  expect(() => new Simulation({ ...plan, rerunsCode: true })).toThrow(/not deterministic/);
});

test('many seeds leave at most two processes for each node, and stopProcesses none', () => {
  const { program, counts } = counter();
  for (let seed = 1; seed <= 20; seed++) finish(new Simulation(planOf(program, `seed: ${seed}`)));
  expect(counts.live).toBeLessThanOrEqual(2 * 3);
  stopProcesses();
  expect(counts.live).toBe(0);
});

test('old runs are forgotten', () => {
  const text = 'x'.repeat(100_000);
  const { program, counts } = counter(() => text);
  for (let seed = 1; seed <= 5; seed++) finish(new Simulation(planOf(program, `seed: ${seed}`)));
  const { steps } = counts;
  finish(new Simulation(planOf(program, 'seed: 1')));
  expect(counts.steps).toBeGreaterThan(steps);
});

test('a run ends when the history of a process is too large', () => {
  const log = ['x'.repeat(50_000_000)];
  const step = (atUs: number) => ({ lines: [], log, wakeUs: atUs + 1000, exit: null });
  const simulation = new Simulation(planOf({ name: 'loud', identity: 'loud', start: () => ({ step, stop() {} }) }));
  simulation.runUntil(Infinity);
  expect(simulation.contractViolation).toMatchObject({
    rule: 'bounded history',
    message: expect.stringContaining('200 MB'),
  });
});

test('a jump of the clock moves the wall clock, and leaves timers alone', () => {
  const [plain, skewed] = [counter(), counter()];
  finish(new Simulation(planOf(plain.program)));
  finish(new Simulation(planOf(skewed.program, 'faults: { at: 1050ms, skew: { nodes: all, by: -700ms } }')));
  expect(skewed.clocks.map(({ atUs }) => atUs)).toEqual(plain.clocks.map(({ atUs }) => atUs));
  expect(skewed.clocks.at(-1)?.wallOffsetUs).toBe(-700_000);
});

describe('a recording', () => {
  function record(program: Program) {
    const origin = { engine: '0.5.0', scenario: { file: 'test', text: '' }, seed: null, overrides: [] };
    const recorder = new Recorder(new Simulation(planOf(program), { outputs: new Map() }), origin);
    recorder.play(Infinity);
    return readRecording(new TextEncoder().encode(recordingText(recorder.recording('complete'))), 'test');
  }

  test.each([
    ['without the code', missingProgram('counter', 'not here'), /the code of counter is not here/],
    ['after the code has changed', counter(() => 'other').program, /counter has changed since it was recorded/],
  ])('plays %s, but cannot branch', (_, program, reason) => {
    const recording = record(counter().program);
    const plan = withRecordedOutputs(planOf(program), recording);
    const replay = new Replay(recording, plan);
    replay.play();
    expect([replay.divergence, replay.simulation.fingerprint]).toEqual([null, recording.ended.fingerprint]);
    expect(explainRecordedOnly(plan)).toMatch(reason);
    expect(() => finish(new Simulation(plan), 1_000_000)).toThrow(reason);
  });

  test('can branch with the same code', () => {
    const { program } = counter();
    const plan = withRecordedOutputs(planOf(program), record(program));
    expect(finish(new Simulation(plan), 1_000_000)).toBe(finish(new Simulation(planOf(program)), 1_000_000));
  });

  test('gives its outputs to no other run', () => {
    const recording = record(counter().program);
    const { program } = counter(() => 'other');
    new Replay(recording, withRecordedOutputs(planOf(program), recording)).play();
    expect(finish(new Simulation(planOf(program)))).not.toBe(recording.ended.fingerprint);
  });
});
