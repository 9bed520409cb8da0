/**
 * The one rule against lost work, for all screens. Work that is in no file, and that the browser has
 * not stored, exists only in this tab. The browser then asks before it reloads, closes or leaves it.
 */
import { useEffect } from 'react';

export function useUnloadWarning(isUnsaved: boolean): void {
  useEffect(() => {
    if (!isUnsaved) return;
    const warn = (event: BeforeUnloadEvent) => event.preventDefault();
    addEventListener('beforeunload', warn);
    return () => removeEventListener('beforeunload', warn);
  }, [isUnsaved]);
}
