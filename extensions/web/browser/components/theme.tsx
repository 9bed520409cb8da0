/** The colour theme, dark or light: the user's stored choice, or else the system setting. */
import { t } from '../language/t.ts';
import { readStorage, writeStorage } from '../storage.ts';
import { Icon } from './icon.tsx';

export function followTheme(): void {
  const { dataset } = document.documentElement;
  const follow = () => {
    const ofSystem = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
    dataset.ground = readStorage('ground') ?? dataset.ground ?? ofSystem;
  };
  follow();
  // The user may switch it in another tab, or on a later page and then navigate back.
  addEventListener('storage', follow);
  addEventListener('pageshow', follow);
}

export function ThemeButton() {
  return (
    <button type="button" className="square" aria-label={t('Dark or light')} onClick={toggleTheme}>
      <Icon d="M14,11A6,6 0 1 1 8,3A5,5 0 0 0 14,11z" />
    </button>
  );
}

function toggleTheme(): void {
  const { dataset } = document.documentElement;
  dataset.ground = dataset.ground === 'dark' ? 'light' : 'dark';
  writeStorage('ground', dataset.ground);
}
