/** The dialog that starts a branch with another scenario: without a fault, with other settings, or with another variant. */
import { type FormEvent, type ReactNode, useId, useState } from 'react';
import { formatClock } from '../format.ts';
import { t, tRun } from '../language/t.ts';
import type { PageProps } from '../remote.ts';
import { Dialog } from './dialog.tsx';
import { useKeys } from './keys.ts';

interface ButtonProps extends PageProps {
  readonly className?: string;
  readonly hasKey?: boolean;
}

export function WhatIfButton({ page, act, className, hasKey = false }: ButtonProps) {
  const current = page.branches.find(({ isCurrent }) => isCurrent)?.id;
  // The dialog stays open until the new branch exists, so that a refusal loses no text.
  const [openedOn, setOpenedOn] = useState<number | undefined>();
  if (openedOn !== undefined && openedOn !== current) setOpenedOn(undefined);
  const open = () => {
    act({ kind: 'pause' });
    setOpenedOn(current);
  };
  useKeys(hasKey && page.noEdits === null ? { x: open } : {});
  if (page.noEdits !== null) return null;
  return (
    <>
      <button type="button" className={className} onClick={open}>
        {t('What if …')}
      </button>
      {openedOn !== undefined && <WhatIfDialog page={page} act={act} onClose={() => setOpenedOn(undefined)} />}
    </>
  );
}

function WhatIfDialog({ page, act, onClose }: PageProps & { readonly onClose: () => void }) {
  const { pastFaults, variants, notice } = page;
  const withSettings = (settings: string) => act({ kind: 'withSettings', settings });
  return (
    <Dialog title={t('What if, at {time}, …', { time: formatClock(page.nowUs) })} close={t('Cancel')} onClose={onClose}>
      {pastFaults.length > 0 && (
        <Question label={t('without a fault')} onAsk={(fault) => act({ kind: 'withoutFault', fault })}>
          {(id) => <Choice id={id} values={pastFaults} format={tRun} />}
        </Question>
      )}
      <Question label={t('with another setting')} onAsk={withSettings}>
        {(id) => <SettingsField id={id} paths={page.settings} />}
      </Question>
      {variants.length > 0 && (
        <Question label={t('with another variant')} onAsk={(variant) => withSettings(`variant=${variant}`)}>
          {(id) => <Choice id={id} values={variants} format={String} />}
        </Question>
      )}
      <p className="refusal" role="alert">
        {notice?.tone === 'warn' && notice.text}
      </p>
      <p className="hint">{t('Click a process to inspect its state, or to inject a fault.')}</p>
    </Dialog>
  );
}

interface QuestionProps {
  readonly label: string;
  readonly onAsk: (value: string) => void;
  /** The field with this id. Its name is `value`. */
  readonly children: (id: string) => ReactNode;
}

function Question({ label, onAsk, children }: QuestionProps) {
  const id = useId();
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    onAsk(String(new FormData(event.currentTarget).get('value')));
  };
  return (
    <form className="what-if" aria-label={label} onSubmit={submit}>
      <label htmlFor={id}>{label}</label>
      {children(id)}
      <button type="submit">{t('Start a branch')}</button>
    </form>
  );
}

function Choice({ id, values, format }: { id: string; values: readonly string[]; format: (value: string) => string }) {
  return (
    <select id={id} name="value">
      {[...new Set(values)].map((value) => (
        <option key={value} value={value}>
          {format(value)}
        </option>
      ))}
    </select>
  );
}

/** A browser suggests only options that contain the whole text, so each begins with the earlier settings. */
function SettingsField({ id, paths }: { readonly id: string; readonly paths: readonly string[] }) {
  const [text, setText] = useState('');
  const head = text.slice(0, text.lastIndexOf(' ') + 1);
  const shorten = (path: string) => (head === '' || text.includes(' config.') ? path : path.replace(/^config\./, ''));
  return (
    <>
      <input
        id={id}
        name="value"
        list={`${id}-paths`}
        placeholder="network.loss=5%"
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        value={text}
        onChange={({ target }) => setText(target.value)}
      />
      <datalist id={`${id}-paths`}>
        {paths.map((path) => (
          <option key={path} value={`${head}${shorten(path)}=`} />
        ))}
      </datalist>
    </>
  );
}
