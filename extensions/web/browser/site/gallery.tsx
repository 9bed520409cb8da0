/** The famous bugs: the first few on the start page, and all of them on a page of their own. */
import { siteUrl } from '../hosting.ts';
import { ENGLISH, language, t } from '../language/t.ts';
import { Card } from './card.tsx';
import type { Gallery, GalleryEntry } from './contents.ts';
import { loadProgress } from './lessons.tsx';
import { Thumbnail } from './thumbnail.tsx';

/** Two rows on a wide screen. */
const CARDS_ON_START_PAGE = 8;

export function GallerySection({ raft, bugs }: Gallery) {
  return (
    <section id="famous">
      <h2>{t('Famous bugs')}</h2>
      <p className="leads">
        {t('Play with Raft, and learn how it works. Then watch real bugs happen, each beside its fix.')}{' '}
        <LanguageNote /> <a href="famous/index.html">{t('All {n} bugs', { n: bugs.length })}</a>
      </p>
      <GalleryCards entries={[...raft, ...bugs].slice(0, CARDS_ON_START_PAGE)} />
    </section>
  );
}

export function GalleryPage({ raft, bugs }: Gallery) {
  return (
    <main className="welcome gallery">
      <h1>{t('Famous bugs')}</h1>
      <p className="leads">
        {t('Each one runs here, step by step. Find its root cause, then compare it with the fix.')} <LanguageNote />
      </p>
      <section>
        <h2>{t('First, how Raft works')}</h2>
        <GalleryCards entries={raft} hasBackground />
      </section>
      <section>
        <h2>{t('The bugs')}</h2>
        <GalleryCards entries={bugs} hasBackground />
      </section>
    </main>
  );
}

const LanguageNote = () => language() !== ENGLISH && t('These lessons are in English.');

interface GalleryCardsProps {
  readonly entries: readonly GalleryEntry[];
  readonly hasBackground?: boolean;
}

function GalleryCards({ entries, hasBackground = false }: GalleryCardsProps) {
  return (
    <ol className="cards">
      {entries.map(({ address, title, about, background, lesson }) => (
        <li key={address} lang={ENGLISH}>
          <Card
            address={address}
            title={title}
            picture={<Thumbnail address={address} />}
            progress={lesson === null ? 'new' : loadProgress(lesson)}
          >
            {about}
          </Card>
          {hasBackground && (
            <a className="background" href={siteUrl(background)} lang={language()}>
              {t('Background and sources')}
            </a>
          )}
        </li>
      ))}
    </ol>
  );
}
