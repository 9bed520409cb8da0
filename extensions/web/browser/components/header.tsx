/** The header: the run's title, and the menus for sharing and saving. */

import { useContext } from 'react';
import { formatClock, formatSystem, htmlFileName } from '../format.ts';
import { site } from '../hosting.ts';
import { isInDocument } from '../html-file.ts';
import { withLanguage } from '../language/choice.ts';
import { LanguageMenu } from '../language/menu.tsx';
import { t } from '../language/t.ts';
import { AuthorButton } from '../lesson/author/buttons.tsx';
import { SubmitButton } from '../lesson/submission/button.tsx';
import type { PlayStore } from '../play/store.ts';
import type { RemoteSession } from '../remote.ts';
import { BackToAllRuns } from '../side-by-side/back.ts';
import type { PageState } from '../worker/page-state.ts';
import { CopyLinkButton, type SharedRun, share } from './copy-link.tsx';
import { FileMenu, type SessionProps } from './files.tsx';
import { FullScreenButton } from './full-screen.tsx';
import { Logo } from './icon.tsx';
import { Menu } from './menu.tsx';
import { ThemeButton } from './theme.tsx';
import { WhatIfButton } from './what-if.tsx';

export function Header({ page, session, play }: SessionProps & { readonly play: PlayStore | null }) {
  const { about, branches } = page;
  const back = useContext(BackToAllRuns);
  const [system, title] = [formatSystem(about.system), t(about.title)];
  const isChanged = page.lecture
    ? page.lecture.part === null
    : branches.some(({ id, name, isCurrent }) => id !== 0 && isCurrent && !(page.lesson && name === 'recording'));
  const edit = async () => location.assign((await shareRun('edit.html', page, session)).url);
  return (
    <header>
      <HomeLink />
      {back !== null && (
        <button type="button" onClick={back}>
          {t('All runs')}
        </button>
      )}
      {!title.startsWith(`${system}:`) && <span className="system">{system}</span>}
      <span className="title">{title}</span>
      {isChanged && (
        <button type="button" className="back" onClick={() => session.act({ kind: 'switchTo', timeline: 0 })}>
          {page.lecture ? t('Back to the lecture') : t('Back to the run without your change')}
        </button>
      )}
      <WhatIfButton page={page} act={session.act} className="wide" hasKey />
      <AuthorButton page={page} />
      {site !== undefined && (
        <button type="button" className="wide" onClick={edit}>
          {t('Edit')}
        </button>
      )}
      <ShareMenu page={page} session={session} />
      <SubmitButton page={page} session={session} play={play} />
      <FileMenu session={session} page={page} />
      <LanguageMenu />
      <FullScreenButton />
      <ThemeButton />
    </header>
  );
}

export function HomeLink() {
  if (site === undefined) {
    return (
      <>
        <Logo />
        <b>Peerscope</b>
      </>
    );
  }
  return (
    <a className="home" aria-label="Peerscope" href={`${site}index.html`}>
      <Logo />
      <span>Peerscope</span>
    </a>
  );
}

/** The header inside an iframe: the title, and a link to the full UI. */
export function EmbeddedHeader({ page }: { readonly page: PageState }) {
  return (
    // biome-ignore lint/a11y/useAriaPropsSupportedByRole: the name tells this banner from that of the outer page
    <header aria-label={t(page.about.title)}>
      <span className="title">{page.about.title}</span>
      <a href={withLanguage(location.href.replace(/\?embed&?/, '?'))} target="_blank" rel="noreferrer">
        {t('Open in Peerscope')}
      </a>
      <LanguageMenu />
    </header>
  );
}

/** A URL for the current moment, with the user's changes. */
async function shareRun(path: string, page: PageState, session: RemoteSession): Promise<SharedRun> {
  const [run, name] = [await session.capture(), htmlFileName(page)];
  const readRun = () => session.captureFile();
  const needsEvent = page.lecture !== null || (page.lesson === null && page.isWithinInstant);
  if (site !== undefined || needsEvent || !isInDocument(run)) return { ...(await share(run, name, path)), readRun };
  // In the one run of a standalone HTML file, the time is enough. A lesson opens at one of its steps.
  const fragment = page.lesson === null ? `#${formatClock(page.nowUs, 6)}` : '';
  return { url: location.href.replace(/#.*$/, '') + fragment, readRun, name };
}

function ShareMenu({ page, session }: SessionProps) {
  if (site === undefined)
    return <CopyLinkButton shared={() => shareRun('', page, session)}>{t('Copy link')}</CopyLinkButton>;
  return (
    <Menu name={t('Share')}>
      <CopyLinkButton shared={() => shareRun('run.html', page, session)}>
        {t('Copy link to this moment')}
      </CopyLinkButton>
      <CopyLinkButton shared={() => shareRun('run.html?embed', page, session)} isFrame>
        {t('Copy embed code')}
      </CopyLinkButton>
    </Menu>
  );
}
