import { expect, test } from 'vitest';
import { textPage } from '../../../../extensions/web/cli/site.ts';

test("only a user's page may have pictures from the web", () => {
  const rulesOf = (isOwn: boolean) => textPage('a/b.html', '', '', isOwn).match(/[\w-]+(?=[^;"]* https:)/g)?.[0];
  expect([rulesOf(true), rulesOf(false)]).toEqual(['img-src', undefined]);
});
