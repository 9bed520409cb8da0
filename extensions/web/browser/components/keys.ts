import { useEffect, useEffectEvent, useRef } from 'react';

/** A presenter's remote must still work after a click on a checkbox, a slider or a list of options. */
const TEXT_FIELDS = 'textarea, input:not([type=checkbox], [type=radio], [type=range])';
/** A slider uses the arrows, but not the space bar. */
const SPACE_FIELDS = 'input:not([type=range]), textarea, select';
/** The space bar presses these. A menu that only got the focus back after a choice does not count. */
const BUTTONS = 'button, summary:not([data-has-chosen])';

/** Global keyboard shortcuts. They are off while a form field has the focus, and for a key that the focused element uses. */
export function useKeys(keys: Readonly<Record<string, (() => void) | undefined>>): void {
  // A click leaves the focus on its button. The space bar must then play the run, and not repeat the click.
  const hasClicked = useRef(false);
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    const { target, key, ctrlKey, metaKey, altKey } = event;
    const fields = key.startsWith('Page') ? TEXT_FIELDS : key === ' ' ? SPACE_FIELDS : 'input, textarea, select';
    if (key === 'Tab') hasClicked.current = false;
    const users = key === ' ' && !hasClicked.current ? `${fields}, ${BUTTONS}` : fields;
    const isBusy = target instanceof Element && target.closest(users) !== null;
    const act = keys[key];
    if (isBusy || event.defaultPrevented || act === undefined || ctrlKey || metaKey || altKey) return;
    event.preventDefault();
    act();
  });
  useEffect(() => {
    const onPointer = () => {
      hasClicked.current = true;
    };
    const listening = new AbortController();
    const { signal } = listening;
    addEventListener('keydown', onKey, { signal });
    addEventListener('pointerdown', onPointer, { signal, capture: true });
    return () => listening.abort();
  }, []);
}
