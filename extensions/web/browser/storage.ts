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

/** @returns false if the browser refused it. */
export function writeStorage(name: string, value: string, where: StorageArea = 'localStorage'): boolean {
  try {
    window[where].setItem(`peerscope.${name}`, value);
    return true;
  } catch {
    return false;
  }
}
