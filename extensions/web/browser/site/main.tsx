/** The entry of the start page and of the gallery of famous bugs, with their header and footer. */

import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { DropTarget } from '../components/dropped-run.tsx';
import { SiteHeader } from '../components/site-header.tsx';
import { ArrowMarkers } from '../components/stage.tsx';
import { followTheme } from '../components/theme.tsx';
import { siteUrl } from '../hosting.ts';
import { drawInLanguage } from '../language/choice.ts';
import { TranslationNote } from '../language/menu.tsx';
import { ENGLISH, language, t } from '../language/t.ts';
import { watchWork } from '../lesson/progress.ts';
import type { Contents, Gallery } from './contents.ts';
import { GalleryPage } from './gallery.tsx';
import { StartPage } from './start-page.tsx';

function Site({ contents }: { readonly contents: Contents | Gallery }) {
  return (
    <>
      <SiteHeader>
        <nav aria-label={t('Site')}>
          <a href={siteUrl('edit.html')}>{t('Write a scenario')}</a>
          <a href={siteUrl('run.html')}>{t('Open a recording')}</a>
          <a href={siteUrl('docs/README.html')}>{t('Manual')}</a>
        </nav>
      </SiteHeader>
      {'course' in contents ? <StartPage {...contents} /> : <GalleryPage {...contents} />}
      <footer className="site-footer">
        <p>
          <a href={siteUrl('docs/how-to/teach.html')}>{t('For teachers')}</a>
          <a href={siteUrl('grade.html')}>{t('Grade homework')}</a>
          <a href={siteUrl('docs/reference/web-ui.html')}>{t('Help')}</a>
        </p>
        {language() !== ENGLISH && <TranslationNote />}
      </footer>
      <DropTarget />
      {/* For the arrows of all pictures. */}
      <svg className="unseen" aria-hidden="true">
        <ArrowMarkers />
      </svg>
    </>
  );
}

async function start(): Promise<void> {
  followTheme();
  const element = document.getElementById('root');
  if (element === null) return;
  const root = createRoot(element);
  const contents = JSON.parse(document.getElementById('contents')?.textContent ?? '') as Contents | Gallery;
  const draw = () => {
    const title = 'course' in contents ? t('See how distributed systems work') : t('Famous bugs');
    document.title = `${title} · Peerscope`;
    flushSync(() => root.render(<Site contents={contents} />));
  };
  await drawInLanguage(draw);
  watchWork(draw);
  // The browser has looked for the URL's fragment before the page was drawn.
  document.getElementById(location.hash.slice(1))?.scrollIntoView();
}

void start();
