/** The traits of the scenario's system, as switches. To fix a bug, the user has to find the right one. */
import { useEffect, useEffectEvent, useState } from 'react';
import type { RunData } from '../../../../player/recording/run-data.ts';
import { t } from '../language/t.ts';
import type { TraitSwitch } from '../worker/editor/service.ts';
import type { Assistant } from './assistant.ts';

interface TraitsProps {
  readonly run: RunData;
  /** The last run that had no errors. */
  readonly valid: RunData | null;
  readonly assistant: Assistant;
  readonly onChange: (run: RunData) => void;
}

export function Traits({ run, valid, assistant, onChange }: TraitsProps) {
  // The user's last word counts: a trait that is written into the text replaces its switch.
  const traits = useTraits(assistant, valid, (names) => {
    const overrides = run.overrides.filter((edit) => !names.some((name) => edit.startsWith(`traits.${name}=`)));
    if (overrides.length < run.overrides.length) onChange({ ...run, overrides });
  });
  if (traits.length === 0) return null;
  const flip = ({ name, isOn }: TraitSwitch, wanted: boolean) => {
    const others = run.overrides.filter((edit) => !edit.startsWith(`traits.${name}=`));
    onChange({ ...run, overrides: wanted === isOn ? others : [...others, `traits.${name}=${wanted}`] });
  };
  return (
    <details className="traits">
      <summary>{t('Traits of the protocol')}</summary>
      {traits.map((trait) => (
        <label key={trait.name}>
          <input
            type="checkbox"
            checked={run.overrides.includes(`traits.${trait.name}=${!trait.isOn}`) !== trait.isOn}
            onChange={({ target }) => flip(trait, target.checked)}
          />
          {trait.name}
        </label>
      ))}
    </details>
  );
}

/** @param onWritten gets the names of the traits that the text has gained, or whose values it has changed. */
function useTraits(
  assistant: Assistant,
  run: RunData | null,
  onWritten: (names: readonly string[]) => void,
): readonly TraitSwitch[] {
  const [traits, setTraits] = useState<readonly TraitSwitch[]>([]);
  const update = useEffectEvent((next: readonly TraitSwitch[]) => {
    const isNew = ({ name, isOn }: TraitSwitch) =>
      traits.some((old) => old.name === name && (!old.isWritten || old.isOn !== isOn));
    onWritten(next.filter((trait) => trait.isWritten && isNew(trait)).map(({ name }) => name));
    setTraits(next);
  });
  useEffect(() => {
    // The list of errors says what is wrong with a scenario.
    if (run !== null) assistant.call({ kind: 'listTraits', run }).then(update, () => {});
  }, [assistant, run]);
  return traits;
}
