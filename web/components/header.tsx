/** The top of the page: what runs here, and what the reader can take away or pass on. */

import { clock, fileName } from '../format.ts';
import { onSite, site } from '../hosting.ts';
import { withLanguage } from '../language/choice.ts';
import { LanguageMenu } from '../language/menu.tsx';
import { t } from '../language/t.ts';
import { AuthorButton } from '../lesson/author/buttons.tsx';
import { HandIn } from '../lesson/submission/button.tsx';
import { packed } from '../link.ts';
import type { PlayStore } from '../play/store.ts';
import type { RemoteSession } from '../remote.ts';
import type { PageState } from '../worker/page-state.ts';
import { Copy, type Shared } from './copy-link.tsx';
import { FileMenu } from './files.tsx';
import { FullScreenButton } from './full-screen.tsx';
import { Logo } from './icon.tsx';
import { Menu } from './menu.tsx';
import { GroundButton } from './theme.tsx';

interface HeaderProps {
  readonly page: PageState;
  readonly session: RemoteSession;
}

export function Header({ page, session, play }: HeaderProps & { readonly play: PlayStore | null }) {
  const { about, lines } = page;
  return (
    <header>
      <Home />
      <span className="system">{about.system}</span>
      <span className="title">{t(about.title)}</span>
      {lines.some(({ id, name, isCurrent }) => id !== 0 && isCurrent && !(page.lesson && name === 'recording')) && (
        <button type="button" className="back" onClick={() => session.act({ kind: 'switchTo', line: 0 })}>
          {t('Back to the run without your change')}
        </button>
      )}
      <AuthorButton page={page} />
      {site !== undefined && (
        <button
          type="button"
          className="wide"
          onClick={async () => location.assign((await sharedOf('edit.html', page, session)).address)}
        >
          {t('Edit')}
        </button>
      )}
      <Share page={page} session={session} />
      <HandIn page={page} session={session} play={play} />
      <FileMenu session={session} page={page} />
      <LanguageMenu />
      <FullScreenButton />
      <GroundButton />
    </header>
  );
}

export function Home() {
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

/** For a frame in another page: what runs, and the way to all the rest. */
export function EmbeddedHeader({ page }: { readonly page: PageState }) {
  return (
    <header>
      <span className="title">{page.about.title}</span>
      <a href={withLanguage(location.href.replace(/\?embed&?/, '?'))} target="_blank" rel="noreferrer">
        {t('Open in Peerscope')}
      </a>
      <LanguageMenu />
    </header>
  );
}

/** The moment on the screen, with the reader's changes. */
async function sharedOf(path: string, page: PageState, session: RemoteSession): Promise<Shared> {
  const { events, fingerprint, nowUs, lesson, lines } = page;
  const { run: opened } = session.getSnapshot();
  const isChanged = lesson === null && lines.some(({ id, isCurrent }) => id !== 0 && isCurrent);
  const recording = isChanged ? await session.recording() : opened.recording;
  const run = lesson === null ? { ...opened, recording, event: events, fingerprint } : opened;
  // A file that stands alone can only name a time in itself.
  const address =
    site === undefined
      ? `${location.href.replace(/#.*$/, '')}#${clock(nowUs, 6)}`
      : `${onSite(path)}#${await packed(run)}`;
  return { address, run, name: fileName(page) };
}

function Share({ page, session }: HeaderProps) {
  if (site === undefined) return <Copy shared={() => sharedOf('', page, session)}>{t('Copy link')}</Copy>;
  return (
    <Menu name={t('Share')}>
      <Copy shared={() => sharedOf('run.html', page, session)}>{t('Copy link to this moment')}</Copy>
      <Copy shared={() => sharedOf('run.html?embed', page, session)} isFrame>
        {t('Copy code for a course page')}
      </Copy>
    </Menu>
  );
}
