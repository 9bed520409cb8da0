import { useEffect, useEffectEvent } from 'react';

/** Global keyboard shortcuts. They are off while a form field has the focus, and for a key that the focused element uses. */
export function useKeys(keys: Readonly<Record<string, (() => void) | undefined>>): void {
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    const { target, key, ctrlKey, metaKey, altKey } = event;
    const isBusy = target instanceof Element && target.closest('input, textarea, select') !== null;
    const act = keys[key];
    if (isBusy || event.defaultPrevented || act === undefined || ctrlKey || metaKey || altKey) return;
    event.preventDefault();
    act();
  });
  useEffect(() => {
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, []);
}
