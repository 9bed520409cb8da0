import { expect, test } from 'vitest';
import { EXPECTING, GREETINGS, loaded, openWith, viewAt } from '../open.ts';

test('expectations are shown in plain words, with what "why?" can explain', () => {
  const text = `${GREETINGS}expect:
  - all are up: stable within 3s of the last fault
  - all are up: eventually within 2s of 4s
  - all are up: sometimes
  - all are up: violated
  - all are up: always
  - greeter-0 has heard a beat: eventually by 9s
  - greetings correct: 50%
`;
  const rows = (seconds: number) =>
    viewAt(text, seconds).expectations.map((each) => Object.values(each).map(String).join(' | '));
  expect({ early: rows(1.5), late: rows(10) }).toMatchInlineSnapshot(`
    {
      "early": [
        "all are up: true within 3s of the last fault, and stays true | null | all are up | no fault yet",
        "all are up: true by 6s | null | all are up | not checked before 4s",
        "all are up: sometimes | right | null | at 0us",
        "all are up | null | all are up | still true",
        "all are up: always | right | all are up | ",
        "greeter-0 has heard a beat: true by 9s | null | greeter-0 has heard a beat | due by 9s",
        "greetings correct: exactly 50% | null | null | 100% so far",
      ],
      "late": [
        "all are up: true within 3s of the last fault, and stays true | right | all are up | at once",
        "all are up: true by 6s | right | all are up | after 1s",
        "all are up: sometimes | right | null | at 0us",
        "all are up | shown | all are up | violated at 3s, as expected",
        "all are up: always | wrong | all are up | false at 3s",
        "greeter-0 has heard a beat: true by 9s | wrong | greeter-0 has heard a beat | false at the end",
        "greetings correct: exactly 50% | wrong | null | 75%",
      ],
    }
  `);
});

test('a violation after the end is shown, and "why?" is then about the whole run', () => {
  const text = `system: chord
nodes: 16
duration: 6s
config: { rpcTimeout: 1500ms }
network: { latency: 200ms }
workload: { lookup: 20/s }
faults: { at: 5400ms, crash: any 8 }
expect: { correct results: always }`;
  const note = expect.stringContaining('after the end');
  expect(viewAt(text, 6).expectations).toMatchObject([{ rating: 'wrong', property: null, note }]);
});

test('an expectation that nothing has checked says what the user can do', () => {
  const text = 'system: supernode\nduration: 5s\nexpect: { no false negative: always }';
  expect(viewAt(text, 5).expectations).toMatchObject([
    { rating: null, note: expect.stringMatching(/not checked: .*Add/) },
  ]);
});

test('after a contract violation, no expectation is shown as met', () => {
  const { greeter } = loaded(EXPECTING).plan.system.roles;
  const handle = () => {
    throw new Error('on purpose');
  };
  const roles = { greeter: { ...greeter, machine: { ...greeter.machine, handle } } };
  const { expectations } = openWith(EXPECTING, { roles }).goTo(5).view;
  expect(expectations.map(({ rating }) => rating)).toEqual(['wrong', null]);
});
