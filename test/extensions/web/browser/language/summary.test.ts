import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { Translator } from '../../../../../extensions/web/browser/language/translator.ts';
import { differenceAfterCrash } from '../../../../player/branch-comparison/compared.ts';
import { CASES, listTexts } from '../../../../player/branch-comparison/summary-cases.ts';
import { open } from '../../../../player/open.ts';

describe.each(CASES)('the summary of %s', (_, text, seconds, victim) => {
  const summarize = () => listTexts(differenceAfterCrash(open(text), seconds, victim));

  it.each(['es', 'pt'])('has a translation into %s', (code) => {
    const translator = new Translator(
      code,
      JSON.parse(readFileSync(`extensions/web/browser/language/${code}.json`, 'utf8')),
    );
    expect(
      summarize().filter((each) =>
        /\b(the|in|and|runs|differs)\b/.test(translator.translateRun(each).replace(/".*"|«.*»/, '')),
      ),
    ).toEqual([]);
  });
});
