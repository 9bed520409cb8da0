/** An explanation: the cause and the mechanism, the counterexample beside its space-time diagram, then the conditions. */

import { ENGLISH, language, t } from '../language/t.ts';
import type { Act, PageProps } from '../remote.ts';
import type { PageState } from '../worker/page-state.ts';
import { Diagram } from './diagram.tsx';

type Explanation = NonNullable<PageState['explanation']>;

/** In pixels, as in `why.css`: a step has two lines, and each of its details one or two. */
const STEP_HEIGHT = 50;
const DETAIL_LINE_HEIGHT = 18;
const DETAIL_LINE_CHARACTERS = 48;

const detailHeight = ({ length }: string) => DETAIL_LINE_HEIGHT * (length > DETAIL_LINE_CHARACTERS ? 2 : 1);

export function Why({ page, act }: PageProps) {
  const { explanation } = page;
  if (explanation === null) return null;
  const { question, summary } = explanation;
  return (
    <section className="why">
      <button type="button" onClick={() => act({ kind: 'dismiss' })}>
        {t('Close')}
      </button>
      {language() !== ENGLISH && <p className="hint">{t('Explanations are in English.')}</p>}
      <h1 lang={ENGLISH}>{question}</h1>
      <div className="reason" lang={ENGLISH} aria-live="polite">
        {summary.map((each, index) => (
          <p key={each.text}>
            {index === 0 && !each.isProgress ? <strong>{each.text}</strong> : each.text}
            <ReplayButton sentence={each} explanation={explanation} act={act} />
          </p>
        ))}
        {explanation.awaitsCause && (
          <p className="hint" lang={language()}>
            {t('Looking for the cause…')}
          </p>
        )}
      </div>
      <Counterexample {...explanation} />
      <Conditions explanation={explanation} act={act} />
    </section>
  );
}

function Counterexample({ steps, diagram, isFailure }: Explanation) {
  if (steps.length === 0) return null;
  const extraHeights = steps.map(({ details }) => details.reduce((sum, detail) => sum + detailHeight(detail), 0));
  return (
    <>
      <h2>{isFailure ? t('Counterexample') : t('Causal trace')}</h2>
      <div className="counterexample">
        <Diagram {...diagram} rowHeight={STEP_HEIGHT} extraHeights={extraHeights} selected={null} />
        <ol lang={ENGLISH}>
          {steps.map(({ time, text, details, isFaulty }, index) => (
            <li key={`${diagram.rows[index].event} ${text}`} className={isFaulty ? 'faulty' : undefined}>
              <div className="step" style={{ height: STEP_HEIGHT }}>
                <time>{time}</time>
                <span title={text}>{text}</span>
                {isFaulty && <b lang={language()}>{t('faulty step')}</b>}
              </div>
              {details.map((detail, row) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: a step can write the same note twice
                <p key={row} title={detail} style={{ height: detailHeight(detail) }}>
                  {detail}
                </p>
              ))}
            </li>
          ))}
        </ol>
      </div>
    </>
  );
}

function Conditions({ explanation, act }: { readonly explanation: Explanation; readonly act: Act }) {
  const { conditions, isFinal, awaitsCause } = explanation;
  return (
    <>
      {conditions.length > 0 && <h2>{t('Conditions')}</h2>}
      <ul className="causes" aria-live="polite" aria-busy={!isFinal}>
        {conditions.map((each) => (
          <li key={each.text}>
            <span lang={ENGLISH}>{each.text}</span>
            <ReplayButton sentence={each} explanation={explanation} act={act} />
          </li>
        ))}
        {!isFinal && !awaitsCause && <li>{t('Looking for more causes…')}</li>}
      </ul>
    </>
  );
}

interface ReplayButtonProps {
  readonly sentence: Explanation['summary'][number];
  readonly explanation: Explanation;
  readonly act: Act;
}

/** Nothing unless the sentence names an event that a branch can leave out. */
function ReplayButton({ sentence, explanation: { summary, conditions }, act }: ReplayButtonProps) {
  const cause = [...summary, ...conditions].filter(({ without }) => without !== undefined).indexOf(sentence);
  if (cause < 0) return null;
  // The explanation is about the old run, and takes the place of the panels that show the new one.
  const replay = () => act({ kind: 'without', cause, closesExplanation: true });
  return (
    <>
      {' '}
      <button type="button" className="link" lang={language()} onClick={replay}>
        {t('Replay without this')}
      </button>
    </>
  );
}
