import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { famousBugs } from '../../../../extensions/web/cli/gallery.ts';
import { FAMOUS } from '../../../../loader/famous.ts';

const bugs = famousBugs();

test('a famous bug has the title and the first paragraph of its README, and its lesson', () => {
  const bug = bugs.find(({ name }) => name === 'paid-twice');
  const textOf = (name: string) => readFileSync(join(FAMOUS, 'paid-twice', name), 'utf8');
  expect(textOf('README.md').startsWith(`# ${bug?.title}\n\n${bug?.about.slice(0, 4)}`)).toBe(true);
  expect(bug?.lesson.recording).toBe(textOf('paid-twice.recording'));
});

test('the text of a card has no Markdown', () => {
  expect(bugs.map(({ about }) => about).filter((about) => /[*`\n]|\]\(/.test(about))).toEqual([]);
});
