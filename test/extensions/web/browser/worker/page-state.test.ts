/** What the worker sends to the page. */

import { describe, expect, it, test } from 'vitest';
import { goToRow } from '../../../../../extensions/web/browser/components/events.tsx';
import { toPageState } from '../../../../../extensions/web/browser/worker/page-state.ts';
import { crashOf, GREETINGS, open, QUIET } from '../../../../player/open.ts';
import { crashAt, recordingOf, replaying } from '../../../../player/recorded.ts';
import { at, finishExplaining, openScenario } from '../../../../support/ui/open-scenario.ts';
import { openBusyToy, openLesson } from '../../../../support/ui/toy.ts';
import { stateOf } from '../states.ts';

describe('the state of the page', () => {
  it('has the latest events, and fewer of them in a diagram with a few lanes', () => {
    const run = openScenario('system: greeters\nnodes: 12\nduration: 10s\nnetwork: { latency: 20ms, loss: 10% }\n');
    run.press(...at('5.5s'));
    const { log, spaceTime } = stateOf(run);
    expect(log.at(-1)?.event).toBe(run.view().events);
    expect(log.length).toBeLessThan(run.view().entries.length);
    expect(spaceTime.rows.length).toBeLessThan(log.length);
    expect(spaceTime.lanes.length).toBeLessThan(12);
    const losses = stateOf(run, 'kind:loss').spaceTime;
    const lanes = losses.lanes.map(({ address }) => address);
    expect(losses.rows).not.toEqual([]);
    for (const { process, peer, isOnTheWay } of losses.rows) {
      expect(lanes).toEqual(expect.arrayContaining([process, peer]));
      expect(isOnTheWay).toBe(true);
    }
  });

  it('has each message of the diagram with the row that sent it', () => {
    const { rows } = stateOf(openBusyToy()).spaceTime;
    const reply = rows.findLast(({ kind }) => kind === 'reply');
    expect(reply).toMatchObject({ at: 'greeter-3', from: 'greeter-1', text: 'welcome', us: 7_080_000 });
    expect(rows[reply?.sentAt ?? -1]).toMatchObject({ kind: 'request', at: 'greeter-1', text: 'hello' });
    expect(rows.find(({ kind }) => kind === 'timer')?.sentAt).toBeNull();
  });

  it('names the lanes of an explanation also at a time before their processes joined', () => {
    const run = openScenario(`system: chord
duration: 10s
config: { idBits: 5, ids: [1, 9, 20] }
script: [{ at: 1s, join: { id: 14, via: 1 } }, { at: 8s, lookup: { node: 14, key: 25 } }]`);
    run.press(...at('9s'));
    run.session.act({ kind: 'why', answer: 0 });
    finishExplaining(run);
    run.session.act({ kind: 'goTo', timeUs: 0 });
    run.session.player.finishSeek();
    const { peers, explanation } = stateOf(run);
    expect(peers).toHaveLength(3);
    expect(explanation.diagram.lanes).toContainEqual({ address: 3, name: '14' });
  });

  it('has each answer in words, with its verdict and what that means', () => {
    const { answers } = stateOf(openBusyToy());
    expect(answers[0]).toMatchObject({ verdict: 'correct', good: true, why: null });
    expect(answers.find(({ good }) => !good)).toMatchObject({
      at: 'greeter-0',
      question: 'greet 2',
      answer: 'silence (refused)',
      verdict: 'in vain',
      meaning: 'No answer, and nobody was there.',
      why: 'greeter-2 was not there',
      startUs: 5_000_000,
      endUs: 5_040_000,
    });
  });

  it('shows all events, and the mistake, for a wrong filter', () => {
    const run = openBusyToy();
    expect(stateOf(run, 'kind:odd')).toMatchObject({
      log: stateOf(run).log,
      filterError: expect.stringContaining('odd'),
    });
  });

  it('has the speed as a factor with its direction', () => {
    const run = openBusyToy();
    const pressed = (...keys: string[]) => {
      run.press(...keys);
      return stateOf(run).factor;
    };
    expect([pressed(), pressed('+', 'r'), pressed('f')]).toEqual([1, -3, null]);
  });

  it('gives each branch the changes that its parent lacks', () => {
    const run = openBusyToy();
    run.press('x', 'c', '>', 'left', 'x', 'j');
    expect(
      stateOf(run).branches.map(({ parent, changes }) => [parent, changes.map(({ text }) => text.split(' ')[0])]),
    ).toEqual([
      [null, []],
      [0, ['crash']],
      [1, ['join']],
    ]);
  });

  it('has an explanation with a row of the diagram for each of its steps', () => {
    const run = openBusyToy();
    run.press('y');
    finishExplaining(run);
    const { diagram } = stateOf(run).explanation ?? {};
    const texts = diagram?.rows.map(({ text }) => text);
    expect(texts).toHaveLength(run.dashboard.ui.explanation?.steps.length);
    // The arrow says who sent a message, so its text does not.
    expect(texts).toEqual(expect.arrayContaining(['crash greeter-2', 'beat', 'greet 2']));
  });

  it('keeps the question of a lesson while the run shows the answer', () => {
    const run = openLesson();
    const pressed = (...keys: string[]) => {
      run.press(...keys);
      const { stop, isOnTheWay, choices, letters, question } = stateOf(run).lesson ?? {};
      return { stop, isOnTheWay, choices: choices?.length, letters: letters?.length, isOpen: question?.isOpen };
    };
    expect(pressed()).toEqual({ stop: 0, isOnTheWay: false, choices: 3, letters: 3, isOpen: true });
    expect(pressed('a', 'enter')).toMatchObject({ stop: 0, isOnTheWay: true, choices: 0, isOpen: false });
  });
});

test('a click on an injected fault goes to that fault, and not to the event before it', () => {
  const { goTo, act } = open(QUIET);
  goTo(2.5);
  act({ kind: 'whatIf', action: crashOf('greeter-1') });
  const [crash] = toPageState(goTo(9), '').markers.filter(({ kind }) => kind === 'fault');
  expect(act(goToRow(crash)).view).toMatchObject({ nowUs: 2.5e6, counts: { down: 1 } });
});

test('an injected fault has one mark, also before the run has reached it', () => {
  const { goTo } = replaying(recordingOf([crashAt(8, 1.5, 'greeter-0')], { event: 8, us: 1.5e6 }));
  const marksAt = (seconds: number) => {
    const { markers, laterFaults } = toPageState(goTo(seconds), '');
    return [...markers, ...laterFaults].filter(({ kind }) => kind === 'fault').map(({ us }) => us);
  };
  expect([0.5, 2, 0.5].map(marksAt)).toEqual([[1.5e6], [1.5e6], [1.5e6]]);
});

test('the timeline and the events have each request that the counts have, also an aborted or unserved one', () => {
  const { goTo, act } = open(GREETINGS);
  goTo(1.01);
  act({ kind: 'whatIf', action: crashOf('greeter-0') });
  const { counts, wrong, eventRows } = toPageState(goTo(9), '');
  // greeter-0 greets at 1s, and is to greet at 4s. It does not respond at 6s.
  expect(wrong.map(({ text }) => text.split(' → ')[1])).toEqual([
    'no result (aborted)',
    'no result (unserved)',
    'wrong (in vain)',
  ]);
  expect(counts).toBe('1 correct, 1 wrong, 2 no result');
  expect(eventRows.filter(({ isWrong }) => isWrong)).toHaveLength(3);
});
