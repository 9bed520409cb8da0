import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DOMParser } from 'linkedom';
import { expect, test } from 'vitest';
import { junitText } from '../../../cli/run/junit.ts';
import type { Report } from '../../../sim/report/report.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';

test('each expectation is a test case, and a scenario that cannot run is an error', async () => {
  const file = join(temporaryFolder(), 'results.xml');
  const { code } = await sim(['greet.yaml', 'fails.yaml', 'nowhere.yaml', '--junit', file]);
  expect(code).toBe(2);
  const results = new DOMParser().parseFromString(readFileSync(file, 'utf8'), 'text/xml');
  const suites = [...results.querySelectorAll('testsuites > testsuite')].map((suite) =>
    ['name', 'tests', 'failures', 'errors'].map((name) => suite.getAttribute(name)).join(' '),
  );
  expect(suites).toEqual(['greet.yaml 6 0 0', 'fails.yaml 4 1 0', 'nowhere.yaml 1 0 1']);
  const failure = results.querySelector('testcase[name="all are up: always"] > failure');
  expect(failure?.getAttribute('message')).toMatch(/: greeter-1 is missing \(line 12\)$/);
  expect(failure?.textContent).toBe(failure?.getAttribute('message'));
  expect(failure?.parentElement?.getAttribute('classname')).toBe('fails');
});

test('any text is valid XML, and folders are packages', () => {
  const text = junitText([{ file: '../a\\b/c.d.yaml', problem: 'x\uffff <y> & "z"\u0007\n!' }]);
  expect(text).toContain('classname="a.b.c.d"');
  expect(text).toContain('message="x\ufffd &#60;y&#62; &#38; &#34;z&#34;\\u0007&#10;!"');
  expect(text).toContain('>x\ufffd &#60;y&#62; &#38; &#34;z&#34;\\u0007\n!</error>');
});

test('after Ctrl-C there is a result for each scenario', async () => {
  const file = join(temporaryFolder(), 'results.xml');
  const { code } = await sim(['greet.yaml', 'fails.yaml', '--junit', file], {
    signal: { name: 'SIGINT', afterTurns: 1 },
  });
  expect(code).toBe(130);
  const text = readFileSync(file, 'utf8');
  expect(text).toContain('<testsuite name="greet.yaml" tests="6" failures="0" errors="0"');
  expect(text).toContain('fails.yaml: not run');
});

test('with other outputs, a failure and a scenario that cannot run are still in the file', async () => {
  const file = join(temporaryFolder(), 'results.xml');
  const run = (scenario: string) => sim([scenario, '--results', 'all', '--junit', file, '--force']);
  expect((await run('fails.yaml')).code).toBe(1);
  expect(readFileSync(file, 'utf8')).toContain('name="fails.yaml" tests="4" failures="1" errors="0"');
  expect((await run('nowhere.yaml')).code).toBe(2);
  expect(readFileSync(file, 'utf8')).toContain('name="nowhere.yaml" tests="1" failures="0" errors="1"');
});

test('another output cannot have the same file', async () => {
  const file = join(temporaryFolder(), 'both');
  const { code, err } = await sim(['greet.yaml', '--junit', file, '--record', file]);
  expect(code).toBe(2);
  expect(err).toBe(`--record: ${file} is the test report of this run\n`);
});

test('an expectation without a line has no place in JUnit', () => {
  const report = {
    breakdown: null,
    run: {},
    warnings: [],
    expectations: [{ text: 'a', result: 'undecided', finding: 'open', line: null }],
  };
  expect(junitText([{ file: 'a.YML', seconds: 1.5, report: report as unknown as Report }])).toMatchInlineSnapshot(`
    "<?xml version="1.0" encoding="UTF-8"?>
    <testsuites>
      <testsuite name="a.YML" tests="2" failures="1" errors="0" time="1.500">
        <testcase classname="a" name="no contract violation"/>
        <testcase classname="a" name="a">
          <failure message="open">open</failure>
        </testcase>
      </testsuite>
    </testsuites>
    "
  `);
});

test.each(['absolute', 'relative'])('a hint does not reveal the %s folder of a scenario outside', async (kind) => {
  const top = temporaryFolder();
  writeFiles(top, { 'private/ring.yaml': '', 'work/notes.txt': '' });
  const scenario = join(kind === 'absolute' ? top : '..', 'private/rings.yaml');
  await sim([scenario, '--junit', 'results.xml'], { env: { INIT_CWD: join(top, 'work') } });
  expect(readFileSync(join(top, 'work/results.xml'), 'utf8')).toContain('did you mean ring.yaml?');
});
