/** Web storage. A browser may forbid it, as in a cross-site iframe; then nothing is stored. */

/** `localStorage` lasts; `sessionStorage` ends with the tab. */
type StorageArea = 'localStorage' | 'sessionStorage';

export function readStorage(name: string, where: StorageArea = 'localStorage'): string | null {
  try {
    return window[where].getItem(`peerscope.${name}`);
  } catch {
    return null;
  }
}

export function writeStorage(name: string, value: string, where: StorageArea = 'localStorage'): void {
  try {
    window[where].setItem(`peerscope.${name}`, value);
  } catch {
    // The choice still holds for this page.
  }
}
