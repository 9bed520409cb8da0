/** The fields for the figures of a step: a sequence diagram, a second run, and changed code. */
import type { DraftFigures, FigureField, FigureKind } from '../../../authoring/draft-figures.ts';
import type { DraftError } from '../../../authoring/draft-file.ts';
import { t } from '../../language/t.ts';
import { Field } from './field.tsx';

interface FigureFieldsProps {
  readonly figures: DraftFigures | undefined;
  readonly errors: readonly DraftError[];
  readonly onChange: (figures: DraftFigures) => void;
}

export function FigureFields({ figures, errors, onChange }: FigureFieldsProps) {
  const { kinds = [], fields = {} } = figures ?? {};
  const toggle = (kind: FigureKind, isOn: boolean) =>
    onChange({ fields, kinds: isOn ? [...kinds, kind] : kinds.filter((each) => each !== kind) });
  return listFigures().map(({ kind, title, inputs }) => (
    <div key={kind} className="figure-fields">
      <label className="tick">
        <input type="checkbox" checked={kinds.includes(kind)} onChange={({ target }) => toggle(kind, target.checked)} />
        {title}
      </label>
      {kinds.includes(kind) &&
        inputs.map(({ name, ...input }) => (
          <Field
            key={name}
            {...input}
            value={fields[name] ?? ''}
            message={errors.find(({ figure }) => figure?.field === name)?.figure?.message}
            onChange={(value) => onChange({ kinds, fields: { ...fields, [name]: value } })}
          />
        ))}
    </div>
  ));
}

interface FigureForm {
  readonly kind: FigureKind;
  readonly title: string;
  readonly inputs: readonly { name: FigureField; label: string; placeholder: string; isLong?: boolean }[];
}

const listFigures = (): readonly FigureForm[] => [
  {
    kind: 'sequence',
    title: t('Show a sequence diagram'),
    inputs: [
      { name: 'from', label: t('From this time'), placeholder: '0s' },
      { name: 'processes', label: t('Processes, with commas'), placeholder: t('all') },
      { name: 'messages', label: t('Kinds of messages, with commas'), placeholder: t('all') },
    ],
  },
  {
    kind: 'compare',
    title: t('Show a second run beside this one'),
    inputs: [
      { name: 'set', label: t('Its settings, one on each line'), placeholder: 'variant=fixed', isLong: true },
      { name: 'at', label: t('Both at this time'), placeholder: t('that of the step') },
      {
        name: 'labels',
        label: t('Their labels, on two lines'),
        placeholder: `${t('With the bug')}\n${t('With the fix')}`,
        isLong: true,
      },
    ],
  },
  {
    kind: 'code',
    title: t('Show changed code'),
    inputs: [
      { name: 'file', label: t('Name of the source file'), placeholder: 'server.ts' },
      { name: 'diff', label: t('Lines that begin with - or +'), placeholder: '', isLong: true },
    ],
  },
];
