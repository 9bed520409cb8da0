/** What a user reads about expectations: in the report, in JSON and from `why`. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { systems } from '../../protocols/registry.ts';
import type { Report } from '../../sim/report/report.ts';
import { createTask, executeTask, PlanCache } from '../../sim/study/run.ts';
import { sim } from '../support/cli/fake-shell.ts';

const FOLDER = new URL('./expectations', import.meta.url).pathname;
const SHIPPED = new URL('../..', import.meta.url).pathname;

async function told(args: readonly string[], folder = FOLDER): Promise<string> {
  const { out, err } = await sim(args, { systems, env: { INIT_CWD: folder } });
  // Where lines break is of no importance here.
  return (out + err).replace(/\s+/g, ' ');
}

const reportOn = async (...args: string[]): Promise<Report> => JSON.parse(await told([...args, '--json', '--quiet']));

describe('why', () => {
  it('finds a property that broke in the event of a fault', async () => {
    const text = await told(['why', 'chord-adjacent-crash', 'no stored key lost'], SHIPPED);
    expect(text).toContain('Why was "no stored key lost" violated at 1m? no live member has 208/4 (key 18)');
    expect(text).toContain('The scenario expects this: "no stored key lost: violated" holds.');
  });

  it('says that a property healed, and that the scenario allows it', async () => {
    const text = await told(['why', 'healed.yaml', 'ideal ring']);
    expect(text).toContain('Why was "ideal ring" not true at 30s? 20: its predecessor is 220, it should be 180.');
    expect(text).toContain('It was true again 55.56s later, at 1m25.56s. The scenario allows this:');
    expect(await told(['why', 'healed.yaml'])).toContain('nothing goes wrong in this run');
  });

  it('explains a deadline that was missed, as the report does', async () => {
    const report = await told(['late.yaml', '--quiet', '--no-tui']);
    expect(report).toContain('true for good only at 1m15.51s, 14.51s after the deadline');
    expect(report).toContain('What broke ideal ring: at 1m1s n0 (1348904): its successor list is');
    const text = await told(['why', 'late.yaml']);
    expect(text).toContain('Why was "ideal ring" violated at 1m? n0 (1348904): its successor list is');
    expect(text).toContain('"ideal ring: stable within 1s of the last fault" failed: 14.51s late, at 1m15.51s.');
  });

  it('explains a wrong answer before a flaw that the scenario expects', async () => {
    const text = await told(['why', 'chord-adjacent-crash'], SHIPPED);
    expect(text).toContain('#123, 128: download 128/5 (key 64). Why false negative?');
  });

  it('names a bound that was missed although no answer is wrong', async () => {
    const bound = 'expect=[{ convergence time: { at most: 10s } }]';
    const text = await told(['why', 'late.yaml', '--set', bound]);
    expect(text).toContain('Why did "convergence time: at most 10s" fail? 15.51s, too much.');
  });

  it('watches a property that the scenario does not name', async () => {
    const text = await told(['why', 'late.yaml', 'ideal pointers']);
    expect(text).toContain('Why was "ideal pointers" not true at 1m?');
    expect(text).toContain('The scenario expects nothing of this property.');
  });
});

describe('the time until a ring is ideal again', () => {
  const timeIn = ({ values }: Report) => values.find(({ name }) => name === 'convergence time')?.value;

  it('is the same in a report and in a study, and can have bounds', async () => {
    const text = readFileSync(`${FOLDER}/late.yaml`, 'utf8');
    const study = executeTask(createTask({ hash: '', set: [] }, '1'), new PlanCache(text, systems));
    expect(study.values['convergence time']).toBe(15_509_890);
    expect(timeIn(await reportOn('late.yaml'))).toBe(15_509_890);
    expect(await told(['late.yaml', '--quiet', '--no-tui'])).toContain('convergence time: 15.5s');
    const bounded = await reportOn('late.yaml', '--set', 'expect=[{ convergence time: { at most: 16s } }]');
    expect([bounded.result, timeIn(bounded)]).toEqual(['passed', 15_509_890]);
  });

  it('fails its bound if the ring never becomes ideal', async () => {
    const bound = 'expect=[{ convergence time: { at most: 5s } }]';
    const { expectations } = await reportOn('late.yaml', '--set', 'duration=70s', '--set', bound);
    expect(expectations).toMatchObject([
      { result: 'failed', finding: 'there is no value: "ideal ring" is false since 1m' },
    ]);
  });
});

it('names the expectations that could not have failed', async () => {
  const { expectations } = await reportOn('unasked.yaml');
  expect(expectations.map(({ text, result, couldNotFail }) => [text, result, couldNotFail])).toEqual([
    ['no wrong location: always', 'passed', 'no client got an answer'],
    ['live nodes kept: always from 30s', 'passed', 'nothing that matters for it changed after 30s'],
    ['finds wrong: at most 5%', 'undecided', 'no finds have ended'],
    ['finds: at least 0', 'passed', 'every possible value is within the bounds'],
    ['indexes accurate: stable by 30s', 'passed', null],
    ['no location of a removed node: always', 'passed', null],
  ]);
  const text = await told(['unasked.yaml', '--quiet', '--no-tui']);
  expect(text).toContain('no wrong location: always could not have failed: no client got an answer');
});
