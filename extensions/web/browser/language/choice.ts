/**
 * Chooses the UI's language and loads its translation file. English needs none. A site serves one
 * file for each language; a standalone HTML file embeds them all, and parses only the chosen one.
 */

import type { TranslationFile } from '../../translations/translation-file.ts';
import { site } from '../hosting.ts';
import { readStorage, writeStorage } from '../storage.ts';
import { negotiateLanguage } from './negotiate.ts';
import { ENGLISH, language, setLanguage } from './t.ts';

export const LANGUAGES = [ENGLISH, ...(document.documentElement.dataset.languages?.match(/\S+/g) ?? [])];

let draw = () => {};
/** The latest choice. A translation file that loads slowly must not replace a later one. */
let chosen = ENGLISH;

/**
 * Renders the UI in the user's language, now and after each change of language.
 * @param isManual the manual's text stays English, and so does `<html lang>`.
 */
export async function drawInLanguage(drawPage: () => void, isManual = false): Promise<void> {
  draw = () => {
    if (!isManual) document.documentElement.lang = language();
    drawPage();
  };
  const named = new URLSearchParams(location.search).get('lang');
  // The language of a link also applies to the pages that the user opens from there.
  if (named !== null) writeStorage('language', named, 'sessionStorage');
  const preferences = [
    named,
    readStorage('language'),
    readStorage('language', 'sessionStorage'),
    ...navigator.languages,
  ];
  await switchTo(negotiateLanguage(preferences, LANGUAGES) ?? ENGLISH);
}

/** Keeps the run and its branches. @returns false if the translation file cannot be read. */
export async function chooseLanguage(code: string): Promise<boolean> {
  if (!(await switchTo(code))) return false;
  writeStorage('language', code);
  const url = new URL(location.href);
  // Otherwise a reload would undo the choice.
  if (url.searchParams.has('lang')) history.replaceState(history.state, '', withLanguage(url.href));
  return true;
}

/**
 * A URL that opens in the current language. For English it names none, so the recipient's applies.
 */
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
