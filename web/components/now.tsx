/** What happens now, the request that the user holds, and what the scenario is about. */
import { capitalized } from '../../sim/report/format.ts';
import { Aside } from '../picture/aside.tsx';
import { Toned } from '../picture/signs.tsx';
import type { Act } from '../remote.ts';
import type { PageState } from '../state.ts';

interface NowProps {
  readonly page: PageState;
  readonly act: Act;
  /** The user has done nothing yet. */
  readonly introduces: boolean;
}

export function Now({ page, act, introduces }: NowProps) {
  const { scene, about, held, nowUs } = page;
  const isNew = scene.now.length === 0 || nowUs === 0;
  return (
    <section>
      <h1 className="sentence" aria-live={page.playing ? 'off' : 'polite'}>
        {isNew ? about.title : <Toned words={scene.now} />}
      </h1>
      {held !== null && (
        <nav className="held" aria-label="Messages of this request">
          <button
            type="button"
            aria-label="Previous message"
            onClick={() => act({ kind: 'stepRequest', direction: -1 })}
          >
            ‹
          </button>
          <button type="button" aria-label="Next message" onClick={() => act({ kind: 'stepRequest', direction: 1 })}>
            ›
          </button>
          <button type="button" onClick={() => act({ kind: 'hold', answer: null })}>
            Let go
          </button>
          <p role="status">{held}</p>
        </nav>
      )}
      {about.parts.length > 0 && (
        <details className="about" open={introduces}>
          <summary>About this scenario</summary>
          {about.parts.map(([name, text]) => (
            <p key={name}>
              <b>{name}:</b> {capitalized(text)}
            </p>
          ))}
        </details>
      )}
      {!isNew && scene.detail.length > 0 && (
        <p className="hint detail">
          <Toned words={scene.detail} />
        </p>
      )}
      {!isNew && <Aside scene={scene} />}
    </section>
  );
}
