/** The question before an action that destroys work. Escape and Enter both cancel it. */
import type { ReactNode } from 'react';
import { t } from '../language/t.ts';
import { Dialog } from './dialog.tsx';

interface ConfirmProps {
  readonly title: string;
  /** The text of the button that agrees. */
  readonly action: string;
  readonly onConfirm: () => void;
  /** Called after either answer. */
  readonly onClose: () => void;
  /** What will be lost. */
  readonly children: ReactNode;
}

export function Confirm({ title, action, onConfirm, onClose, children }: ConfirmProps) {
  const agree = () => {
    onClose();
    onConfirm();
  };
  const choice = (
    <button type="button" className="main" onClick={agree}>
      {action}
    </button>
  );
  return (
    <Dialog title={title} close={t('Cancel')} onClose={onClose} choices={choice} focus=".choices > :last-child">
      {children}
    </Dialog>
  );
}
