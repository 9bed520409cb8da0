/** What the browser keeps for the next page. It may refuse, as in a frame of another site; then nothing is kept. */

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
