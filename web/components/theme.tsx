/** Dark or light: as the reader has chosen on any page, or else as the system is set. */
import { t } from '../language/t.ts';
import { store, stored } from '../storage.ts';
import { Icon } from './icon.tsx';

export function followGround(): void {
  const { dataset } = document.documentElement;
  const follow = () => {
    const ofSystem = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
    dataset.ground = stored('ground') ?? dataset.ground ?? ofSystem;
  };
  follow();
  // The reader has chosen in another tab, or on a later page and has come back.
  addEventListener('storage', follow);
  addEventListener('pageshow', follow);
}

export function GroundButton() {
  return (
    <button type="button" className="square" aria-label={t('Dark or light')} onClick={switchGround}>
      <Icon d="M14,11A6,6 0 1 1 8,3A5,5 0 0 0 14,11z" />
    </button>
  );
}

function switchGround(): void {
  const { dataset } = document.documentElement;
  dataset.ground = dataset.ground === 'dark' ? 'light' : 'dark';
  store('ground', dataset.ground);
}
