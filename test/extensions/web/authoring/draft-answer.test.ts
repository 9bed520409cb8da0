import { expect, test } from 'vitest';
import { parseDraftAnswer, toDraftAnswer } from '../../../../extensions/web/authoring/draft-answer.ts';
import { homework } from '../../../support/sim/chord-homework.ts';

test("the author's form keeps a typed answer as it is", () => {
  const answers = homework.stops.flatMap(({ answer }) => answer ?? []);
  expect(answers.map((answer) => parseDraftAnswer(toDraftAnswer(answer)))).toEqual(answers);
});
