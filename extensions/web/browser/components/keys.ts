import { useEffect, useEffectEvent } from 'react';

/** A presenter's remote must still work after a click on a checkbox, a slider or a list of options. */
const TEXT_FIELDS = 'textarea, input:not([type=checkbox], [type=radio], [type=range])';

/** Global keyboard shortcuts. They are off while a form field has the focus, and for a key that the focused element uses. */
export function useKeys(keys: Readonly<Record<string, (() => void) | undefined>>): void {
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    const { target, key, ctrlKey, metaKey, altKey } = event;
    const fields = key.startsWith('Page') ? TEXT_FIELDS : 'input, textarea, select';
    const isBusy = target instanceof Element && target.closest(fields) !== null;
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
