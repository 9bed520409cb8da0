/** The picture while a request is followed or held. */
import { describe, expect, it } from 'vitest';
import { plainText } from '../../../session/picture/legend.ts';
import { expectStyledFrame } from '../../support/ui/frames.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';

describe('a request of chord-churn', () => {
  const run = openScenario('chord-churn');

  it('has an arrow from the asker to each peer that it asked', () => {
    run.press('!');
    const { arrows, detail } = run.view().scene;
    expect(arrows.map(({ from, to, step, isWrong }) => [from, to, step, isWrong])).toEqual([
      [55, 12, 1, false],
      [55, 35, 2, true],
      [55, 51, 3, false],
    ]);
    expect(plainText(detail)).toBe('n55 → n12, n35 ✗, n51');
  });

  it('takes one key for each message, from the question to the answer and back', () => {
    const answer = run.view().events;
    const told = (key: string) => {
      run.press(key);
      return run.view().held?.split(': ').slice(0, 2).join(': ');
    };
    const messages = ['n55 → n12', 'n12 → n55', 'n55 → n35', 'n35 → n55', 'n55 → n51', 'n51 → n55'].map(
      (text, index) => `${index + 1} of 6: ${text}`,
    );
    const back = [...messages.slice(0, -1).toReversed(), 'The question. Messages: 6'];
    expect(back.map(() => told('('))).toEqual(back);
    expect(messages.map(() => told(')'))).toEqual(messages);
    expect(run.view().events).toBe(answer);
    expect(run.view().followed?.judgement?.verdict).toBe('wrong');
  });
});

describe('an answer that is chosen in the list', () => {
  const chosen = () => {
    const run = openScenario('chord-come-and-go');
    run.press(...at('40s'), '7', 'down', 'down', 'down');
    const { id } = run.view().answers[3];
    run.press('enter');
    return { ...run, id };
  };

  it('keeps the cursor, and is the one that "why?" explains', async () => {
    const { view, press, session, dashboard, id } = chosen();
    press('(');
    expect([view().followed?.id, view().answers[3].id]).toEqual([id, id]);
    await expectStyledFrame(dashboard, 'held');
    press('y');
    expect(session.getSnapshot().explanation?.question).toMatch(new RegExp(`^#${id}, `));
  });

  it('names its people, and lets all others step back until Escape', () => {
    const { view, press } = chosen();
    const people = new Set(view().scene.arrows.flatMap(({ from, to }) => [from, to]));
    const faded = () => view().scene.marks.filter(({ tone }) => tone === 'faded');
    expect(people.size).toBeGreaterThan(1);
    expect(faded().length).toBeGreaterThan(5);
    expect(faded().filter(({ process = -1 }) => people.has(process))).toEqual([]);
    press('escape');
    expect([view().held, faded()]).toEqual([null, []]);
  });

  it('is let go when the user goes to another time', () => {
    const { view, press } = chosen();
    press(...at('50s'));
    expect(view().held).toBeNull();
  });
});

it('says so if there is no request yet', () => {
  const run = openScenario('chord-come-and-go');
  run.press(')');
  expect(run.screen()).toContain('No operation has begun yet.');
});

it('follows no other request when a property has just broken', () => {
  const run = openScenario('superpeer-crash');
  run.press('!');
  expect(run.view().followed).toBeNull();
  expect(run.view().sentence).toMatch(/^✗ "no peer goes dark" is violated: peer-12 shut down/);
});

it.each([1, 100, Infinity])('shows the ring as it is at the end, at the speed %d', (factor) => {
  const { session, clock, view } = openScenario(
    'system: chord\nnodes: 12\nduration: 20s\nfaults: [ { at: 2s, crash: any 3 }, { at: 19.5s, crash: any } ]',
  );
  session.act({ kind: 'play', speed: factor === Infinity ? { kind: 'max' } : { kind: 'time', factor } });
  clock.passUntil(() => view().finished);
  expect(view().scene.marks.flatMap(({ process, state }) => (process === undefined ? [] : state))).toEqual(
    Array(8).fill('up'),
  );
});
