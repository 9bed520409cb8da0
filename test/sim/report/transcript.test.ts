import { describe, expect, test } from 'vitest';
import { Simulation } from '../../../sim/index.ts';
import { buildTranscript, SOME_RESULTS, type TranscriptChoice } from '../../../sim/report/transcript.ts';
import { loadText } from '../../support/load-text.ts';
import { ask, clerksReport, clerksRun, does, script } from '../../support/systems/clerks.ts';

describe('the transcript', () => {
  /** Each line in a few words, then the number of questions that are left out. */
  function told(lines: string, answers: TranscriptChoice['answers'] = 'some', only: readonly string[] = []) {
    const transcript = buildTranscript(clerksRun(lines), { answers, only });
    const texts = transcript.lines.map((line) =>
      'verdict' in line
        ? `${Math.floor(line.startUs / 1e6)}s ${line.verdict}`
        : `${line.kind}: ${line.what}${line.nothingBecause === null ? '' : `, but ${line.nothingBecause}`}`,
    );
    return [...texts, transcript.leftOut];
  }
  /** Questions that are not from the script, all in one second. */
  const load = (second: number, count: number, takes: string, verdict = 'correct') =>
    `  - ask: { by: 0, every: 10ms, from: ${second}s, count: ${count}, takes: ${takes}, verdict: ${verdict} }\n`;

  test('has all answers of a run with 20 questions, and examples of one with 21', () => {
    expect(told(`workload:\n${load(1, 20, '1ms')}`)).toEqual([...new Array(20).fill('1s correct'), 0]);
    expect(told(`workload:\n${load(1, 20, '1ms')}${load(2, 1, '1m')}`)).toEqual(['1s correct', 20]);
  });

  test('has the slowest good answer among the first 20, and the first of equal ones', () => {
    const loads = [load(1, 18, '1ms'), load(2, 1, '2ms'), load(3, 1, '2ms'), load(4, 1, '9ms')];
    expect(told(`workload:\n${loads.join('')}`)).toEqual(['2s correct', 20]);
    expect(told(`workload:\n${load(1, 19, '1ms')}${load(2, 1, '2ms')}${load(3, 1, '1ms')}`)).toEqual([
      '2s correct',
      20,
    ]);
  });

  test('has the first answer with each bad verdict, and all of the script', () => {
    const loads = [load(1, 20, '1ms'), load(2, 1, '1ms', 'wrong'), load(3, 1, '9ms', 'wrong'), load(4, 1, '1m')];
    const lines = `workload:\n${loads.join('')}faults: { at: 6s, crash: 0 }\n${script(ask('0s', '9ms'))}`;
    expect(told(lines)).toEqual(['0s correct', '2s wrong', '4s aborted', 'action: crash 0', 21]);
  });

  test('has the first bad result after each fault, which counts the others and names the last', () => {
    const loads = [load(1, 21, '1ms', 'wrong'), load(3, 2, '1ms', 'wrong')];
    const { lines } = buildTranscript(
      clerksRun(`workload:\n${loads.join('')}faults: { at: 2s, crash: 1 }`),
      SOME_RESULTS,
    );
    expect(lines).toMatchObject([
      { id: 0, similar: 20, untilUs: lines[0].endUs + 20 * 10_000, lastAt: 'clerk-0' },
      { kind: 'action' },
      { id: 21, similar: 1 },
    ]);
  });

  const MIXED = script(
    '{ at: 4s, crash: 1 }',
    ask('1s', '1ms', 'wrong'),
    ask('2s', '1m', 'fair', 1),
    does('3s', 'shout'),
    ask('5s', '1ms', 'fair', 1),
    '{ after-event: 3, pause: { nodes: 0, for: 1ms } }',
    '{ at: 6s, crash: 1 }',
  );

  test('has steps, faults, and questions that were not asked, in the order of time', () => {
    expect(told(MIXED, 'all')).toEqual([
      '1s wrong',
      '2s aborted',
      'step: shout at 0',
      'action: crash 1',
      'action: ask (takes 1000, verdict fair) at 1, but clerk-1 was not running',
      '5s unserved',
      'action: crash 1, but clerk-1 was not running',
      0,
    ]);
  });

  test('has only answers if it is about wrong ones, or about some processes', () => {
    expect(told(MIXED, 'wrong')).toEqual(['1s wrong', '2s aborted', '5s unserved', 0]);
    expect(told(MIXED, 'all', ['clerk-1'])).toEqual(['2s aborted', '5s unserved', 1]);
    expect(told(MIXED, 'wrong', ['clerk-0'])).toEqual(['1s wrong', 1]);
    expect(told(MIXED, 'none')).toEqual([2]);
  });

  test('gives no reason for an action that changed one of two processes', () => {
    expect(told(script('{ at: 1s, crash: 1 }', '{ at: 2s, crash: [0, 1] }'))).toEqual([
      'action: crash 1',
      'action: crash 0, 1',
      0,
    ]);
  });

  test('has no action that has not happened yet', () => {
    expect(clerksReport('faults: { at: 4s, crash: 1 }', '3s').transcript.lines).toEqual([]);
  });
});

describe('a fault whose label does not say what it hit', () => {
  function runWith(fault: string, observer = {}) {
    const peers = 'participants: { a: { host: rack }, b: { host: rack }, c: {} }';
    const { plan } = loadText(`{ system: gossip, duration: 2m, ${peers}, faults: [ ${fault} ] }`);
    const simulation = new Simulation(plan, { observer });
    simulation.run();
    return { hit: buildTranscript(simulation, SOME_RESULTS).lines[0]?.hit, world: simulation.world };
  }

  test.each([
    ['crashHost: rack', 'a, b'],
    ['crashHost: a', 'a, b'],
    ['crashHost: c', undefined],
    ['crash: a', undefined],
  ])('%s adds the names %s', (fault, names) => {
    expect(runWith(`{ at: 1s, ${fault} }`).hit).toBe(names);
  });

  test('names the process that it has drawn', () => {
    const { hit, world } = runWith('{ at: 1s, crash: any }');
    expect(world.named(hit).status).toBe('down');
  });

  test('names the sender and the receiver of the message that it has lost', () => {
    const events = [];
    runWith('{ at: 100s, crash: c }', { event: (event) => events.push(event) });
    const { sequence, timeUs, peer } = events.find(({ kind, process }) => kind === 'datagram' && process === 2);
    expect(runWith(`{ at: ${timeUs - 1}us, lose: ${sequence} }`).hit).toMatch(`${'ab'[peer]} → c: `);
  });
});
