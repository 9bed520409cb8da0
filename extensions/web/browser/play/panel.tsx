/** The panel of play mode: the metrics of two runs, the controls, and the challenges. */
import { useEffect, useId, useState, useSyncExternalStore } from 'react';
import type { Control } from '../../../../sim/scenario/play.ts';
import { useUnloadWarning } from '../components/unload.ts';
import { t } from '../language/t.ts';
import type { RemoteSession } from '../remote.ts';
import type { Playable } from '../worker/session.ts';
import { Challenges } from './challenges.tsx';
import { Comparison, labelAt } from './comparison.tsx';
import type { PlayState } from './state.ts';
import { PlayStore } from './store.ts';

/** One store for as long as the scenario is open, whatever the page shows. Null without controls. */
export function usePlay(session: RemoteSession, playable: Playable | null): PlayStore | null {
  const [store, setStore] = useState<PlayStore | null>(null);
  if ((store === null) !== (playable === null)) setStore(playable && new PlayStore(session, playable));
  useEffect(() => store?.start(), [store]);
  useUnloadWarning(usePlayState(store, (state) => state.isUnsaved) === true);
  return store;
}

const subscribeToNothing = () => () => {};

/** One value of the state; undefined without controls. */
export function usePlayState<T>(store: PlayStore | null, select: (state: PlayState) => T): T | undefined {
  return useSyncExternalStore(store?.subscribe ?? subscribeToNothing, () =>
    store ? select(store.getSnapshot()) : undefined,
  );
}

export function PlayPanel({ store }: { readonly store: PlayStore }) {
  const state = useSyncExternalStore(store.subscribe, store.getSnapshot);
  const [isOpen, setOpen] = useState(true);
  const { play, challenge, guess, progress, isAhead, error } = state;
  const isBusy = progress !== null || (isAhead && error === null);
  if (play.controls.length === 0) return null;
  // With buttons the user makes the run, so the metrics of a whole run have nothing to compare.
  if (play.buttons.length > 0 && play.show.length + play.challenges.length === 0)
    return (
      <section className="play settings" aria-label={t('Controls')} aria-busy={isBusy}>
        <Sliders store={store} state={state} />
        <Refusal error={error} />
      </section>
    );
  return (
    <section className={isOpen ? 'play open' : 'play'} aria-label={t('Controls')} aria-busy={isBusy}>
      <div className="switch">
        {isOpen && <h2>{t('The whole run')}</h2>}
        <button type="button" className="link" onClick={() => setOpen(!isOpen)}>
          {isOpen ? t('Requests and log') : t('Back to the controls')}
        </button>
      </div>
      {isOpen && (
        <>
          <Comparison state={state} />
          <Refusal error={error} />
          <label className="guess">
            {t('Guess first: what percentage of the requests will be correct?')}
            <input
              type="number"
              min={0}
              max={100}
              value={guess}
              onChange={({ target }) => store.setGuess(target.value)}
            />
          </label>
          <Sliders store={store} state={state} />
          <Challenges store={store} state={state} />
          {challenge === null && (
            <p className="try">{t('In the picture, drag a process away to crash it, or click a link to cut it.')}</p>
          )}
        </>
      )}
    </section>
  );
}

function Refusal({ error }: Pick<PlayState, 'error'>) {
  if (error === null) return null;
  return (
    <p className="refusal" role="alert">
      {error}
    </p>
  );
}

function Sliders({ store, state }: { readonly store: PlayStore; readonly state: PlayState }) {
  const { play, positions, challenge } = state;
  return (
    <div className="sliders">
      {play.controls.map((control, index) => (
        <Slider
          key={control.name}
          control={control}
          position={positions[index]}
          isLocked={challenge !== null && !challenge.move.includes(control.name)}
          onMove={(position) => store.move(index, position)}
        />
      ))}
    </div>
  );
}

interface SliderProps {
  readonly control: Control;
  readonly position: number | null;
  readonly isLocked: boolean;
  readonly onMove: (position: number) => void;
}

/** With more characters, a value leaves no room for the name in half of a phone's width. */
const LONG_VALUE = 12;

function Slider({ control, position, isLocked, onMove }: SliderProps) {
  const id = useId();
  const label = labelAt(control, position);
  const isWide = control.positions.some((_, index) => labelAt(control, index).length > LONG_VALUE);
  return (
    <div className={isWide ? 'slider wordy' : 'slider'}>
      <label htmlFor={id}>{t(control.name)}</label>
      <b aria-hidden="true">{label}</b>
      {/* A value that the control does not have is shown left of all others, until the control moves. */}
      <input
        id={id}
        type="range"
        min={position === null ? -1 : 0}
        max={control.positions.length - 1}
        value={position ?? -1}
        aria-valuetext={label}
        disabled={isLocked}
        onChange={({ target }) => onMove(target.valueAsNumber)}
      />
    </div>
  );
}
