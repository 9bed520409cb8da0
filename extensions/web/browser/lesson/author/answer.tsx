/** The fields of a question whose answer is typed, and whose numbers differ for each student. */

import { ANSWER_KINDS } from '../../../../../sim/recording/lesson/typed-answer.ts';
import type { AnswerField, DraftAnswer } from '../../../authoring/draft-answer.ts';
import type { DraftError } from '../../../authoring/draft-file.ts';
import { t } from '../../language/t.ts';
import { Field } from './field.tsx';

interface AnswerFieldsProps {
  readonly system: string;
  readonly answer: DraftAnswer | undefined;
  readonly errors: readonly DraftError[];
  readonly onChange: (answer: DraftAnswer | undefined) => void;
}

const EMPTY: DraftAnswer = { kind: 'number', draw: '', scenario: '', result: '', metric: '', because: '' };

/** An author starts from a question that works: the successor of a key. */
const CHORD_EXAMPLE: DraftAnswer = {
  ...EMPTY,
  draw: 'ids: { min: 0, max: 63, count: 7 }\nnode: { among: ids }\nkey: { min: 0, max: 63 }',
  scenario: `system: chord
duration: 5s
config: { idBits: 6, ids: [{ids}], successors: 1 }
script: { at: 1s, lookup: { node: {node}, key: {key} } }
`,
  result: 'owner.id',
};

export function AnswerFields({ system, answer, errors, onChange }: AnswerFieldsProps) {
  const initial = system === 'chord' ? CHORD_EXAMPLE : { ...EMPTY, scenario: `system: ${system}\nduration: 10s\n` };
  const kinds = { number: t('A number'), route: t('A route'), table: t('A column of a table') };
  return (
    <div className="figure-fields">
      <label className="tick">
        <input
          type="checkbox"
          checked={answer !== undefined}
          onChange={({ target }) => onChange(target.checked ? initial : undefined)}
        />
        {t('Students type the answer')}
      </label>
      {answer !== undefined && (
        <>
          {ANSWER_KINDS.map((kind) => (
            <label key={kind} className="tick">
              <input
                type="radio"
                name="answer-kind"
                checked={answer.kind === kind}
                onChange={() => onChange({ ...answer, kind })}
              />
              {kinds[kind]}
            </label>
          ))}
          {listFields().map(([name, label, isLong]) => (
            <Field
              key={name}
              label={label}
              isLong={isLong}
              value={answer[name]}
              message={errors.find((error) => error.answer?.field === name)?.answer?.message}
              onChange={(value) => onChange({ ...answer, [name]: value })}
            />
          ))}
          <p className="hint">{t('Write the name of a drawn number in braces, in the question and the scenario.')}</p>
        </>
      )}
    </div>
  );
}

const listFields = (): readonly (readonly [AnswerField, string, boolean])[] => [
  ['draw', t('Numbers to draw for each student'), true],
  ['scenario', t('The scenario that gives the answer'), true],
  ['result', t('Fields of its last result, with commas'), false],
  ['metric', t('Or one of its metrics'), false],
  ['because', t('How the answer is found (optional)'), false],
];
