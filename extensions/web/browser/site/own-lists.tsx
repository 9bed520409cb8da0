/** Under the text of a user's start page: the lessons and scenarios that no page links to. */
import { createPortal } from 'react-dom';
import { language, t } from '../language/t.ts';
import type { OwnContents, ScenarioEntry } from './contents.ts';

export function OwnLists() {
  const lists = document.querySelector('.own-lists');
  const data = document.querySelector('script#own-contents');
  if (lists === null || data === null) return null;
  const { lessons, lectures, scenarios } = JSON.parse(data.textContent) as OwnContents;
  return createPortal(
    <div lang={language()}>
      <List title={t('Lessons')} entries={lessons} />
      <List title={t('Lectures')} entries={lectures} />
      <List title={t('Scenarios')} entries={scenarios} />
    </div>,
    lists,
  );
}

function List({ title, entries }: { readonly title: string; readonly entries: readonly ScenarioEntry[] }) {
  if (entries.length === 0) return null;
  return (
    <>
      <h2>{title}</h2>
      <ScenarioLinks entries={entries} />
    </>
  );
}

export function ScenarioLinks({ entries }: { readonly entries: readonly ScenarioEntry[] }) {
  return (
    <ul>
      {entries.map(({ address, title }) => (
        <li key={address}>
          <a href={address}>{t(title)}</a>
        </li>
      ))}
    </ul>
  );
}
