/** The link from the end of a lesson to the next one. */
import type { NextLesson } from '../../../../sim/recording/lesson/course.ts';
import { site, siteUrl } from '../hosting.ts';
import { t } from '../language/t.ts';

/** Null unless this page is a lesson of a site: a file or a link has only one lesson in it. */
export function nextLessonUrl(next: NextLesson | null): string | null {
  const isOnSite =
    site !== undefined && ['lessons/', 'famous/'].some((folder) => location.href.startsWith(siteUrl(folder)));
  return next !== null && isOnSite
    ? new URL(`${encodeURIComponent(next.name)}.html${location.search}`, location.href).href
    : null;
}

export function NextLessonLink({ next }: { readonly next: NextLesson | null }) {
  const url = nextLessonUrl(next);
  const words = next === null ? null : t('Next: {title}', { title: t(next.title) });
  return (
    <p className="onward">
      {url === null ? words : <a href={url}>{words}</a>}
      {site !== undefined && <a href={`${site}index.html#lessons`}>{t('All lessons')}</a>}
    </p>
  );
}
