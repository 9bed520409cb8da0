/** The solution of an exercise, one step at a time, in the ordinary picture of a run. It opens at its last step. */
import { useRef, useState } from 'react';
import { useKeys } from '../components/keys.ts';
import { ArrowMarkers, ScreenReaderTable, useElementSize } from '../components/stage.tsx';
import { t } from '../language/t.ts';
import { translateState } from '../language/translate-state.ts';
import { Picture } from '../picture/picture.tsx';
import { Legend, StyledText } from '../picture/shapes.tsx';
import { layOutView } from '../picture/viewport.ts';
import type { PageState } from '../worker/page-state.ts';
import { type Exercise, listSteps } from './exercise.ts';
import type { Solved } from './solver.ts';

export function SolutionSteps({ exercise, solved }: { readonly exercise: Exercise; readonly solved: Solved }) {
  const steps = listSteps(exercise, solved.solution, solved.fields);
  const last = steps.length - 1;
  const [chosen, setChosen] = useState({ solved, index: last });
  const index = chosen.solved === solved ? chosen.index : last;
  const goTo = (next: number) => setChosen({ solved, index: Math.max(0, Math.min(last, next)) });
  useKeys({ ArrowLeft: () => goTo(index - 1), ArrowRight: () => goTo(index + 1) });
  const page = translateState(steps[index].page);
  const { sentence } = steps[index];
  return (
    <>
      <div className="narration" aria-live="polite">
        <h2>{sentence ?? <StyledText words={page.scene.now} />}</h2>
        <p className="hint">{sentence === null && <StyledText words={page.scene.detail} />}</p>
      </div>
      <Drawing page={page} />
      <Legend scene={page.scene} />
      <nav aria-label={t('Steps of the solution')}>
        <button type="button" aria-disabled={index === 0} onClick={() => goTo(index - 1)}>
          {t('Back')}
        </button>
        <input
          type="range"
          aria-label={t('Steps of the solution')}
          min={1}
          max={steps.length}
          value={index + 1}
          onChange={({ target }) => goTo(target.valueAsNumber - 1)}
        />
        <small>{t('{n} of {all}', { n: index + 1, all: steps.length })}</small>
        <button type="button" className="main" onClick={() => goTo(index === last ? 0 : index + 1)}>
          {index === last ? t('Step by step') : t('Next')}
        </button>
      </nav>
    </>
  );
}

function Drawing({ page }: { readonly page: PageState }) {
  const box = useRef<HTMLDivElement>(null);
  const { width, height } = useElementSize(box);
  return (
    <div className="stage" ref={box}>
      {width > 0 && (
        <div inert>
          <svg id="picture" viewBox={`0 0 ${width} ${height}`} width={width} height={height} aria-hidden="true">
            <ArrowMarkers />
            <Picture
              page={page}
              view={layOutView(page, { width, height, scale: 1, left: 0, top: 0 })}
              onSelect={() => {}}
            />
          </svg>
        </div>
      )}
      <ScreenReaderTable page={page} />
    </div>
  );
}
