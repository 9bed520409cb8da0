/** A modal dialog. Escape closes it. */

import type { ReactNode } from 'react';
import { t } from '../language/t.ts';

interface DialogProps {
  readonly title: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
  /** Buttons beside "Close". */
  readonly choices?: ReactNode;
  readonly close?: string;
  /** Closing it loses work, so Escape does not. */
  readonly needsChoice?: boolean;
  /** Selects the element that gets the focus, in place of the first one. */
  readonly focus?: string;
}

export function Dialog({ title, onClose, children, choices, close = t('Close'), needsChoice, focus }: DialogProps) {
  return (
    <dialog
      ref={(dialog) => {
        if (dialog?.open !== false) return;
        dialog.showModal();
        if (focus !== undefined) dialog.querySelector<HTMLElement>(focus)?.focus();
        // The first button gets the focus, which scrolls a long dialog to its end.
        dialog.scrollTop = 0;
      }}
      aria-label={title}
      // React also bubbles the event of a dialog that was opened from this one.
      onClose={({ target, currentTarget }) =>
        target === currentTarget && (needsChoice ? currentTarget.showModal() : onClose())
      }
      onKeyDown={(event) => event.stopPropagation()}
    >
      <h2>{title}</h2>
      {children}
      <p className="choices">
        {choices}
        <button type="button" onClick={onClose}>
          {close}
        </button>
      </p>
    </dialog>
  );
}
