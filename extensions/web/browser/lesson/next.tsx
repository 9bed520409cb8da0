/** The link from the end of a lesson to the next one. */
import type { NextLesson } from '../../../../sim/recording/lesson/course.ts';
import { site, siteUrl } from '../hosting.ts';
import { t } from '../language/t.ts';
import type { RemoteSession } from '../remote.ts';

/** Null unless this page is a lesson of a site: a file or a link has only one lesson in it. */
export function nextLessonUrl(next: Pick<NextLesson, 'name'> | null): string | null {
  const isOnSite =
    site !== undefined && ['lessons/', 'famous/'].some((folder) => location.href.startsWith(siteUrl(folder)));
  return next !== null && isOnSite
    ? new URL(`${encodeURIComponent(next.name)}.html${location.search}`, location.href).href
    : null;
}

/** Opens the page of that name on a site. Elsewhere only the parts of the open lesson are at hand. */
export function openLesson(name: string, session: RemoteSession): void {
  const url = nextLessonUrl({ name });
  const { run, submission } = session.getSnapshot();
  const part = submission === null ? run.parts?.find((each) => each.name === name) : undefined;
  if (url !== null) location.assign(url);
  else if (part !== undefined) session.open({ ...run, recording: part.recording, event: null, fingerprint: null });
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
