/**
 * A page of the manual, or of a user's folder. Only its header follows the language choice; the
 * whole page follows the theme.
 */
import { createRoot } from 'react-dom/client';
import { followTheme, ThemeButton } from '../components/theme.tsx';
import { drawInLanguage, whenDocumentParsed } from '../language/choice.ts';
import { LanguageMenu } from '../language/menu.tsx';
import { ENGLISH, language, t } from '../language/t.ts';
import { OwnLists } from './own-lists.tsx';

function Tools({ isOwn }: { readonly isOwn: boolean }) {
  return (
    <div className="tools" lang={language()}>
      {!isOwn && language() !== ENGLISH && <small>{t('The manual is in English.')}</small>}
      <LanguageMenu />
      <ThemeButton />
      <OwnLists />
    </div>
  );
}

/** A section that has moved elsewhere has a link of its own, with its old anchor as the id. */
function findNewUrl(page: HTMLAnchorElement): URL {
  const section = document.getElementById(location.hash.slice(1));
  const url = new URL(section instanceof HTMLAnchorElement ? section.href : location.hash || page.href, page.href);
  url.search = location.search;
  return url;
}

async function start(): Promise<void> {
  // This script precedes the text, so that a dark page never flashes light.
  followTheme();
  await whenDocumentParsed();
  const moved = document.querySelector<HTMLAnchorElement>('a#moved');
  if (moved !== null) return location.replace(findNewUrl(moved));
  const section = document.getElementById(location.hash.slice(1));
  // A section may have moved within its page, which then stays open and needs its tools.
  if (section instanceof HTMLAnchorElement && section.hidden) location.replace(findNewUrl(section));
  const element = document.getElementById('tools');
  if (element === null) return;
  const root = createRoot(element);
  await drawInLanguage(() => root.render(<Tools isOwn={'own' in element.dataset} />), true);
}

void start();
