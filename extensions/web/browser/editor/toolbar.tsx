import type { RunData } from '../../../../player/recording/run-data.ts';
import { CopyLinkButton, share } from '../components/copy-link.tsx';
import { HomeLink } from '../components/header.tsx';
import { LanguageMenu } from '../language/menu.tsx';
import { t } from '../language/t.ts';
import { StarterMenu } from './starter-menu.tsx';

interface ToolbarProps {
  readonly run: RunData;
  /** The number of errors in the text. */
  readonly diagnostics: number;
  readonly onOpen: (file: File | undefined) => void;
  readonly onSave: (name: string) => void;
  readonly onRun: () => void;
}

export function Toolbar({ run, diagnostics, onOpen, onSave, onRun }: ToolbarProps) {
  const { file } = run.scenario;
  const name = file.replace(/^.*[\\/]/, '');
  const shared = () => share(run, name.replace(/\.\w+$/, ''), 'edit.html');
  return (
    <header>
      <HomeLink />
      <span className="title">{file}</span>
      <StarterMenu onOpen={onOpen} />
      <button type="button" onClick={() => chooseFile(onOpen)}>
        {t('Open')}
      </button>
      <button type="button" onClick={() => onSave(name)}>
        {t('Save')}
      </button>
      <CopyLinkButton shared={shared}>{t('Copy link')}</CopyLinkButton>
      <LanguageMenu />
      <button type="button" className="main" disabled={diagnostics > 0} onClick={onRun}>
        {diagnostics === 0 ? t('Run') : t('{n} error to fix|{n} errors to fix', { n: diagnostics })}
      </button>
    </header>
  );
}

function chooseFile(open: (file: File | undefined) => void): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.accept = '.yaml,.yml';
  input.onchange = () => open(input.files?.[0]);
  input.click();
}
