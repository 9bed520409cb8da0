/**
 * The entry of the web UI. The run is embedded in the HTML, or encoded in the URL. A standalone
 * HTML file also embeds the worker's script; the pages of a site share one.
 */

import type { ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import type { RunData } from '../../../player/recording/run-data.ts';
import { parseClock } from '../../../sim/base/parse-clock.ts';
import { takeDroppedRun } from './components/dropped-run.tsx';
import { OpenFilePage } from './components/files.tsx';
import { Page } from './components/page.tsx';
import { followTheme } from './components/theme.tsx';
import { isEmbedded, site, version } from './hosting.ts';
import { drawInLanguage } from './language/choice.ts';
import { t } from './language/t.ts';
import { resumeLesson } from './lesson/next.tsx';
import { followOtherTabs } from './lesson/other-tabs.ts';
import { decodeRun, LinkTooLargeError } from './link.ts';
import { autoplay } from './play/autoplay.ts';
import { applyUrlOverrides } from './play/url.ts';
import { RemoteSession } from './remote.ts';
import { SideBySidePage } from './side-by-side/page.tsx';

const elementText = (id: string) => document.getElementById(id)?.textContent ?? null;

const workerUrl =
  site === undefined
    ? URL.createObjectURL(new Blob([elementText('engine') ?? ''], { type: 'text/javascript' }))
    : `${site}engine.js`;

/** A URL that ends in `#1:43.6` opens the run at that time. */
function goToTimeInUrl(session: RemoteSession): void {
  const timeUs = parseClock(location.hash.slice(1));
  if (timeUs !== null) session.act({ kind: 'goTo', timeUs });
}

/**
 * A link to a lesson that was written in this HTML file. It takes precedence over the embedded run.
 */
const hasRunInUrl = () => /^#[\w-]{100,}$/.test(location.hash);

async function start(): Promise<void> {
  followTheme();
  const element = document.getElementById('root');
  if (element === null) return;
  const root = createRoot(element);
  let content = (): ReactNode => null;
  await drawInLanguage(() => root.render(content()));
  const draw = (next: typeof content) => {
    content = next;
    root.render(content());
  };
  const show = (run: RunData) => {
    const session = new RemoteSession(workerUrl, run);
    draw(() => <Page session={session} />);
    followOtherTabs(session);
    if (!isEmbedded) autoplay(session);
    return session;
  };
  const askForFile = (failure?: string) =>
    draw(() => <OpenFilePage engine={version ?? ''} failure={failure} onOpen={showFile} />);
  // A file that cannot be played leads back to the question, with the reason.
  const showFile = (run: RunData) => {
    const session = show(run);
    const unsubscribe = session.subscribe(() => {
      const { page, failure } = session.getSnapshot();
      if (page !== null) unsubscribe();
      if (page !== null || failure === null) return;
      session.close();
      askForFile(failure);
    });
  };
  const here = elementText('run');
  if (here !== null && !hasRunInUrl()) {
    const embedded = JSON.parse(here) as RunData;
    const { experiments } = embedded;
    if (experiments !== undefined) {
      addEventListener('hashchange', () => location.reload());
      return draw(() => <SideBySidePage workerUrl={workerUrl} run={embedded} experiments={experiments} />);
    }
    const session = resumeLesson(applyUrlOverrides(embedded), show);
    goToTimeInUrl(session);
    addEventListener('hashchange', () => (hasRunInUrl() ? location.reload() : goToTimeInUrl(session)));
    return;
  }
  addEventListener('hashchange', () => location.reload());
  const dropped = takeDroppedRun();
  if (dropped !== null) return showFile(dropped);
  if (location.hash === '') return askForFile();
  const run = await decodeRun(location.hash.slice(1)).catch((error) =>
    error instanceof LinkTooLargeError ? 'too large' : null,
  );
  if (run === 'too large') draw(() => <p className="waiting">{t('This URL has a run that is too large to open.')}</p>);
  else if (run !== null) resumeLesson(applyUrlOverrides(run), show);
  else draw(() => <p className="waiting">{t('This URL is incomplete. Copy all of it again.')}</p>);
}

start();
