/** What the session adds to any scene of a real run: partitions, timers, and the age of arrows. */
import { describe, expect, it } from 'vitest';
import { listCaptions } from '../../../player/coordinates/partitions.ts';
import { circle, type SceneTimer, type System } from '../../../sim/index.ts';
import { loadText, SYSTEMS } from '../../support/load-text.ts';
import { collectWarnings } from '../../support/sim/warnings.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';

function openAt(time: string, more: string, scene?: System['scene']) {
  const systems = new Map([['greeters', { ...(SYSTEMS.get('greeters') as System), ...(scene && { scene }) }]]);
  const text = `system: greeters\nduration: 20s\nnodes: 4\nnetwork: { latency: 100ms }\nconfig: { beat: 4s }\n${more}`;
  const run = openScenario(loadText(text, { systems }));
  run.press(...at(time));
  return run;
}

describe('partitions that leave a bridge', () => {
  it.each([
    ["partition: [ '0-1', greeter-2 ]", 'partition: greeter-0, greeter-1 | greeter-2'],
    ['partition: [ greeter-0, greeter-3 ]', 'link down: greeter-0 | greeter-3'],
    ['partition: { between: [ greeter-1, greeter-2 ], one-way: true }', 'blocked one way: greeter-1 → greeter-2'],
  ])('%s is drawn and named while it lasts', (fault, caption) => {
    const run = openAt('2s', `faults: [ { at: 1s, ${fault} }, { at: 3s, heal: all } ]`);
    expect(listCaptions(run.view().scene)[0]).toBe(caption);
    expect(run.picture().plain()).toContain(caption);
    expect(run.picture().plain()).toContain('▒');
    for (const time of ['3.5s', '0.5s']) {
      run.press(...at(time));
      expect(run.view().scene.cuts).toEqual([]);
    }
  });
});

describe('a cut through a shared host', () => {
  const open = (fault: string) => {
    const run = openScenario(
      `system: gossip\nduration: 1m\nconfig: { t1: 1s, t2: 1s }\nparticipants: { a: { host: h }, b: { host: h }, c: {} }\nfaults: [ { at: 1s, ${fault} } ]`,
    );
    run.press(...at('30s'));
    return run;
  };

  it.each([
    ['isolate: a', true],
    ['isolate: [ a, b ]', true],
    ['partition: [ a, b ]', true],
    ['partition: { between: [ a, rest ], one-way: true }', true],
    ['partition: { between: [ c, a, b ], one-way: true }', false],
    ['isolate: c', false],
  ])('%s: the picture and the report name the host: %s', (fault, isSpared) => {
    const run = open(fault);
    const { simulation } = run.session.player;
    expect(run.picture().plain().includes('but a reaches b on the same host')).toBe(isSpared);
    expect(/host/.test(run.picture({ columns: 50, rows: 18 }).plain())).toBe(isSpared);
    expect(/shared host: [ab] still reached [ab] on h\./.test(collectWarnings(simulation).join())).toBe(isSpared);
  });
});

describe('a timer', () => {
  const timeLeft = (time: string, timer: SceneTimer, more = '') =>
    openAt(
      time,
      more,
      circle(() => ({ timer })),
    ).view().scene.marks[0].timeLeft;

  it('of a process runs down, and starts again when it is set again', () => {
    const shares = ['5s', '7s', '9s'].map((time) => timeLeft(time, { word: 'beat', kind: 'beat' }));
    expect(shares).toEqual([0.75, 0.25, 0.75]);
  });

  it('with a span of time runs until its end', () => {
    const lease = { word: 'lease', startUs: 1e6, endUs: 3e6 };
    expect(['2s', '4s'].map((time) => timeLeft(time, lease))).toEqual([0.5, undefined]);
  });

  it('does not run if it is not set, or its process has crashed', () => {
    expect(timeLeft('2s', { word: 'other', kind: 'other' })).toBeUndefined();
    expect(
      timeLeft('2s', { word: 'lease', startUs: 0, endUs: 3e6 }, 'faults: [ { at: 1s, crash: greeter-0 } ]'),
    ).toBeUndefined();
  });
});

describe('the arrows of a request', () => {
  const script = 'script: [ { at: 1s, greet: { node: greeter-0, target: 1 } } ]';

  it.each([
    ['1.35s', 1],
    ['3s', 1],
    ['3.9s', 0],
  ])('that ran from 1 s to 1.4 s are at %s: %i', (time, count) => {
    expect(openAt(time, script).view().scene.arrows).toHaveLength(count);
  });
});

describe('a system without a scene', () => {
  it('has a row with the state of each process, and shows what the last step changed', () => {
    const run = openAt('4.05s', '');
    run.press('right');
    const { columns = [], rows = [] } = run.view().scene.grid ?? {};
    expect(rows.map(({ label }) => label)).toEqual(['greeter-0', 'greeter-1', 'greeter-2', 'greeter-3']);
    const changed = rows.flatMap(({ process, cells }) =>
      cells.flatMap((cell, column) => (cell?.state === 'followed' ? [[process, columns[column], cell.text]] : [])),
    );
    const step = run.view().entries.findLast((entry) => entry.step !== null);
    expect(changed).toEqual([[step?.process, 'heard', expect.stringMatching(/^\d → \d$/)]]);
  });

  it('labels the messages in flight with their kinds', () => {
    const { scene, flights } = openAt('4.05s', '').view();
    expect(flights.length).toBeGreaterThan(0);
    expect(scene.messages).toMatchObject(
      flights.map(({ sequence, from, to }) => ({ sequence, from, to, label: 'beat' })),
    );
  });
});
