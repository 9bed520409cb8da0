/** The traits of the scenario's system, as switches. To fix a bug, the user has to find the right one. */
import { useEffect, useState } from 'react';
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
  const traits = useTraits(assistant, valid);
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

function useTraits(assistant: Assistant, run: RunData | null): readonly TraitSwitch[] {
  const [traits, setTraits] = useState<readonly TraitSwitch[]>([]);
  useEffect(() => {
    // The list of errors says what is wrong with a scenario.
    if (run !== null) assistant.call({ kind: 'listTraits', run }).then(setTraits, () => {});
  }, [assistant, run]);
  return traits;
}
