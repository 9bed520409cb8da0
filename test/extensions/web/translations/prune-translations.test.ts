import { expect, test } from 'vitest';
import { pruneTranslations } from '../../../../extensions/web/translations/prune-translations.ts';

test('a page keeps only the titles and lessons of its run', () => {
  const script = (id: string, json: string) => `<script type="application/json" id="${id}">${json}</script>`;
  const catalogue = {
    words: { less: '</' },
    titles: { "A ring's crash": 'a', Another: 'b', undefined: 'c', null: 'd' },
    lessons: { 'Look: at 52.': 'e', 'Look at 53.': 'f' },
  };
  const other = script('run', '{"titles":1}');
  const page = `${script('language-pt-BR', JSON.stringify(catalogue))}${other}`;
  const narrowed = (recording: string | null) =>
    pruneTranslations(page, { scenario: { text: "title: 'a ring''s\n  crash'" }, recording });
  const expected = (lessons: string) =>
    script('language-pt-BR', `{"words":{"less":"\\u003c/"},"titles":{"A ring's crash":"a"},"lessons":{${lessons}}}`) +
    other;
  expect(narrowed('note: "Look:\\nat 52."')).toBe(expected('"Look: at 52.":"e"'));
  expect(narrowed(null)).toBe(expected(''));
});
