import { expect, test } from 'vitest';
import { findStudyQuestion, isScenarioText } from '../../../sim/scenario/detect-study.ts';

test.each([
  'a: b\nstudy:  Why? # a comment',
  '{"scenario":"a.yaml","study":"Why?"}',
  '{ study: Why?,\n  set: { system: chord } }',
  "---\n  'study' : >\n    Why?\n",
  '{ "study": "Why?", "scenario": [',
])('a file with the text %j is detected as a study, and not as a scenario', (text) => {
  expect(findStudyQuestion(text)).toBe('Why?');
  expect(isScenarioText(text)).toBe(false);
});

test.each(['system: chord\ntitle: "a study: b"', '{"system":"chord","participants":{"study":{}}}'])(
  'a file with the text %j is detected as a scenario, although the word "study" occurs',
  (text) => expect(isScenarioText(text)).toBe(true),
);
