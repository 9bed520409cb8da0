/** The ways from a lesson to its other parts, and to the next lesson. */
import type { Destination } from '../../../../player/lesson/parts.ts';
import type { RunData } from '../../../../player/recording/run-data.ts';
import type { NextLesson } from '../../../../sim/recording/lesson/course.ts';
import { site, siteUrl } from '../hosting.ts';
import { t } from '../language/t.ts';
import type { RemoteSession } from '../remote.ts';

const isLessonOfSite = () =>
  site !== undefined && ['lessons/', 'famous/'].some((folder) => location.href.startsWith(siteUrl(folder)));

/** Null unless this page is a lesson of a site: a file or a link has only one lesson in it. */
export function nextLessonUrl(next: Pick<NextLesson, 'name'> | null): string | null {
  return next !== null && isLessonOfSite()
    ? new URL(`${encodeURIComponent(next.name)}.html${location.search}`, location.href).href
    : null;
}

/** What would drop changes of the user's that are in no file. */
export interface Unconfirmed {
  readonly open: () => void;
}

/** Opens the page of that name on a site. Elsewhere only the parts of the open lesson are at hand. */
export function openLesson({ name, part }: Destination, session: RemoteSession): Unconfirmed | null {
  const { run, hasChanges } = session.getSnapshot();
  const url = name === null ? null : nextLessonUrl({ name });
  if (url !== null) {
    location.assign(url);
    return null;
  }
  const next = name === null && part !== null ? { ...run, part } : withPart(run, name);
  if (next === null) return null;
  const open = () => {
    history.replaceState({ ...history.state, part: name }, '');
    session.open({ ...next, event: null, fingerprint: null });
  };
  if (hasChanges) return { open };
  open();
  return null;
}

function withPart(run: RunData, name: string | null): RunData | null {
  const part = run.parts?.find((each) => each.name === name);
  return part === undefined ? null : { ...run, recording: part.recording };
}

/**
 * Shows the run of an HTML file or a link. Of a lesson in parts, a reload shows the part that was
 * open, and a later visit the part where the student left off.
 */
export function resumeLesson(run: RunData, show: (run: RunData) => RemoteSession): RemoteSession {
  const reloaded = withPart(run, history.state?.part);
  const session = show(reloaded ?? run);
  // On a site, each part has a page, and the start page links to the right one.
  if (reloaded !== null || run.parts?.[0].recording !== run.recording || isLessonOfSite()) return session;
  const unsubscribe = session.subscribe(() => {
    const { page } = session.getSnapshot();
    if (page === null) return;
    unsubscribe();
    if (page.lesson?.partToResume) openLesson(page.lesson.partToResume, session);
  });
  return session;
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
