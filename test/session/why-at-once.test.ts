/** "Why?" shows its first part before it runs anything again, so a slow machine shows it as soon as a fast one. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { Session } from '../../session/session.ts';
import type { ExplanationView } from '../../session/view/explainer.ts';
import { TestClock } from '../support/ui/clock.ts';
import { planFromText } from '../tui/support/scenarios.ts';

it('draws the question and the reason first, and the steps later', () => {
  const clock = new TestClock();
  const session = new Session({
    ...planFromText(readFileSync('scenarios/supernode-crossed-answers.yaml', 'utf8')),
    edits: { overrides: [], seed: undefined },
    clock,
    speed: { kind: 'time', factor: 1 },
    playing: false,
    fail(error) {
      throw error;
    },
  });
  session.act({ kind: 'goToMarker', direction: 1, which: 'wrong' });
  clock.pass(1000);
  const drawn: ExplanationView[] = [];
  session.subscribe(() => {
    const { explanation } = session.getSnapshot();
    if (explanation !== null) drawn.push(explanation);
  });
  session.act({ kind: 'why' });
  clock.passUntil(() => drawn.at(-1)?.isFinal === true);
  const [first, last] = [drawn[0], drawn[drawn.length - 1]];
  expect(first).toMatchObject({ question: last.question, steps: [], isFinal: false });
  expect(first.sentences[0].text).toBe(last.sentences[0].text);
  expect(last.steps.length).toBeGreaterThan(0);
});
