/** The menu of languages. It also says who made the translation, and how to correct it. */
import { useState } from 'react';
import { Icon } from '../components/icon.tsx';
import { closeMenu, Menu } from '../components/menu.tsx';
import { site } from '../hosting.ts';
import { chooseLanguage, LANGUAGES } from './choice.ts';
import { ENGLISH, language, t } from './t.ts';

const GLOBE = 'M9,2a7,7 0 1 0 0,14a7,7 0 1 0 0,-14M2,9h14M9,2c-4,4 -4,10 0,14M9,2c4,4 4,10 0,14';

export function LanguageMenu() {
  const [hasFailed, setFailed] = useState(false);
  const choose = async (code: string, button: Element) => {
    const isChosen = await chooseLanguage(code);
    setFailed(!isChosen);
    if (isChosen) closeMenu(button);
  };
  const name = (
    <>
      <Icon d={GLOBE} />
      <span>{language().toUpperCase()}</span>
    </>
  );
  return (
    <Menu name={name} label={`${t('Language')}: ${language().toUpperCase()}`} className="languages">
      {LANGUAGES.map((code) => (
        <button
          key={code}
          type="button"
          lang={code}
          aria-current={code === language()}
          onClick={({ currentTarget }) => choose(code, currentTarget)}
        >
          {nativeName(code)}
        </button>
      ))}
      {hasFailed && <p role="alert">{t('This language could not be loaded. Try again.')}</p>}
      <hr />
      <TranslationNote />
    </Menu>
  );
}

export function TranslationNote() {
  const file = `extensions/web/browser/language/${language() === ENGLISH ? '' : `${language()}.json`}`;
  return (
    <p className="hint translation">
      {t('An AI model made the translations, so they may have errors. To correct one, edit {file} in Peerscope.', {
        file,
      })}{' '}
      {site !== undefined && (
        <a href={`${site}docs/how-to/change-peerscope.html#correct-a-translation`}>
          {t('How to correct a translation')}
        </a>
      )}
    </p>
  );
}

/** The name of a language in that language. */
function nativeName(code: string): string {
  const name = new Intl.DisplayNames(code, { type: 'language' }).of(code) ?? code;
  return name[0].toUpperCase() + name.slice(1);
}
