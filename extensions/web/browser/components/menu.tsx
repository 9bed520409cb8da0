/** A menu of the header. Escape closes it, and so does a click or the focus beside it. */
import { type MouseEvent, type KeyboardEvent as ReactKeyboardEvent, type ReactNode, useEffect, useRef } from 'react';

interface MenuProps {
  readonly name: ReactNode;
  /** The accessible name, if `name` has an icon. It must contain the visible text. */
  readonly label?: string;
  readonly className?: string;
  readonly children: ReactNode;
}

export function Menu({ name, label, className = '', children }: MenuProps) {
  const menu = useRef<HTMLDetailsElement>(null);
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'Escape' || menu.current?.open !== true || document.querySelector('dialog[open]')) return;
      // Otherwise the same Escape would also close an open explanation.
      event.stopPropagation();
      closeMenu(menu.current, false);
    };
    const onLeave = ({ target }: Event) => {
      if (menu.current?.contains(target as Node) === false) menu.current.open = false;
    };
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    addEventListener('keydown', onKey, options);
    addEventListener('pointerdown', onLeave, options);
    addEventListener('focusin', onLeave, options);
    return () => listening.abort();
  }, []);
  return (
    <details className={`menu ${className}`.trim()} ref={menu}>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: a summary is a button */}
      <summary aria-label={label} onKeyUp={forgetChoice}>
        {name}
      </summary>
      <div>{children}</div>
    </details>
  );
}

export function MenuItem({ text, does }: { readonly text: string; readonly does: () => unknown }) {
  const choose = ({ currentTarget }: MouseEvent) => {
    closeMenu(currentTarget);
    does();
  };
  return (
    <button type="button" onClick={choose}>
      {text}
    </button>
  );
}

/** A user who comes to the menu with Tab wants to open it. */
function forgetChoice({ key, currentTarget }: ReactKeyboardEvent): void {
  if (key === 'Tab') currentTarget.removeAttribute('data-has-chosen');
}

/** Closes the menu that has this element, and gives its name the focus. After a choice, the space bar is for the run. */
export function closeMenu(inside: Element, hasChosen = true): void {
  const menu = inside.closest('details');
  if (menu === null) return;
  menu.open = false;
  const summary = menu.querySelector('summary');
  summary?.toggleAttribute('data-has-chosen', hasChosen);
  summary?.focus();
}
