/** What the report and its JSON say about expectations. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import type { Report } from '../../../sim/report/report.ts';
import { createTask, executeTask, PlanCache } from '../../../sim/study/run.ts';
import { sim } from '../../support/cli/fake-shell.ts';
import { root } from '../../support/repository.ts';

const FOLDER = `${root}/test/cli/testdata/expectations`;

async function told(args: readonly string[], folder = FOLDER): Promise<string> {
  const { out, err } = await sim(args, { systems, env: { INIT_CWD: folder } });
  // Where lines break is of no importance here.
  return (out + err).replace(/\s+/g, ' ');
}

const reportOn = async (...args: string[]): Promise<Report> => JSON.parse(await told([...args, '--json', '--quiet']));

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
