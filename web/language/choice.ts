/**
 * Which language the page has, and where its catalogue comes from. An English page reads none. A site
 * has a file for each; a page that stands alone has them all at its end, as text that is not parsed.
 */
import { site } from '../hosting.ts';
import { readStorage, writeStorage } from '../storage.ts';
import { negotiateLanguage } from './negotiate.ts';
import { ENGLISH, language, setLanguage } from './t.ts';
import type { TranslationFile } from './translation-file.ts';

export const LANGUAGES = [ENGLISH, ...(document.documentElement.dataset.languages?.match(/\S+/g) ?? [])];

let draw = () => {};
/** The last choice. A slow catalogue must not replace a later one. */
let chosen = ENGLISH;

/**
 * Draws the page in the reader's language, now and after each choice.
 * @param isManual its text stays English, and so does `<html lang>`.
 */
export async function drawInLanguage(drawPage: () => void, isManual = false): Promise<void> {
  draw = () => {
    if (!isManual) document.documentElement.lang = language();
    drawPage();
  };
  const named = new URLSearchParams(location.search).get('lang');
  // The language of a link also holds for the pages that the reader opens from there.
  if (named !== null) writeStorage('language', named, 'sessionStorage');
  const preferences = [
    named,
    readStorage('language'),
    readStorage('language', 'sessionStorage'),
    ...navigator.languages,
  ];
  await switchTo(negotiateLanguage(preferences, LANGUAGES) ?? ENGLISH);
}

/** The run stays as it is, with the reader's changes. @returns false if the catalogue cannot be read. */
export async function chooseLanguage(code: string): Promise<boolean> {
  if (!(await switchTo(code))) return false;
  writeStorage('language', code);
  const url = new URL(location.href);
  // Otherwise a reload would undo the choice.
  if (url.searchParams.has('lang')) history.replaceState(null, '', withLanguage(url.href));
  return true;
}

/** An address that opens in the language of this page. One from an English page leaves the choice to its reader. */
export function withLanguage(href: string): string {
  const url = new URL(href);
  const others = url.search.slice(1).split('&');
  const parameters = others.filter((part) => part !== '' && !part.startsWith('lang='));
  url.search = [...parameters, ...(language() === ENGLISH ? [] : [`lang=${language()}`])].join('&');
  return url.href;
}

async function switchTo(code: string): Promise<boolean> {
  chosen = code;
  let isRead = true;
  try {
    const translations = code === ENGLISH ? null : await loadTranslations(code);
    if (chosen === code) setLanguage(code, translations);
  } catch {
    isRead = false;
  }
  draw();
  return isRead;
}

async function loadTranslations(code: string): Promise<TranslationFile> {
  if (site !== undefined) return (await fetch(`${site}languages/${code}.json`)).json();
  await whenDocumentParsed();
  return JSON.parse(document.getElementById(`language-${code}`)?.textContent ?? '');
}

/** Waits until the browser has read the whole document. */
export async function whenDocumentParsed(): Promise<void> {
  if (document.readyState === 'loading') await new Promise((resolve) => addEventListener('DOMContentLoaded', resolve));
}
