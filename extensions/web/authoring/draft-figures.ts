/** The figures of a step as the fields of a form: plain texts, as the author typed them. */
import {
  DEFAULT_LABELS,
  pickFigures,
  type StepFigures,
  type TimeText,
  zFigures,
} from '../../../sim/recording/lesson/figures.ts';

/** The keys of the file. A list has a comma or a line break between its items. */
export type FigureField = 'from' | 'processes' | 'messages' | 'set' | 'at' | 'labels' | 'file' | 'diff';

export type FigureKind = keyof StepFigures;

export interface DraftFigures {
  /** The fields of a figure that is switched off stay, in case the author wants it back. */
  readonly kinds: readonly FigureKind[];
  readonly fields: Readonly<Partial<Record<FigureField, string>>>;
}

export const NO_FIGURES: DraftFigures = { kinds: [], fields: {} };

export interface FigureError {
  readonly field: FigureField;
  /** In English, as for a file. */
  readonly message: string;
}

export function toDraftFigures(figures: StepFigures): DraftFigures {
  const { sequence, compare, code } = figures;
  return {
    kinds: Object.keys(pickFigures(figures)) as FigureKind[],
    fields: {
      from: String(sequence?.from ?? ''),
      processes: sequence?.processes?.join(', ') ?? '',
      // A lone comma stands for the empty list, which shows no message.
      messages: sequence?.messages === undefined ? '' : sequence.messages.join(', ') || ',',
      set: compare?.set.join('\n') ?? '',
      at: String(compare?.at ?? ''),
      labels: compare?.labels?.join('\n') ?? '',
      ...code,
    },
  };
}

/** The result may be invalid; `findFigureErrors` tells. */
export function toStepFigures({ kinds, fields }: DraftFigures): StepFigures {
  const { from = '', processes = '', messages = '', set = '', at = '', labels = '', file = '', diff = '' } = fields;
  const [left, right = DEFAULT_LABELS[1]] = split(labels, '\n');
  const all: StepFigures = {
    sequence: {
      ...(from.trim() && { from: toTime(from) }),
      ...(processes.trim() && { processes: split(processes, ',') }),
      ...(messages.trim() && { messages: split(messages, ',') }),
    },
    compare: {
      set: split(set, '\n'),
      ...(at.trim() && { at: toTime(at) }),
      ...(left !== undefined && { labels: [left, right] }),
    },
    code: { file: file.trim(), diff },
  };
  return Object.fromEntries(kinds.map((kind) => [kind, all[kind]]));
}

const split = (text: string, separator: string) => text.split(separator).flatMap((item) => item.trim() || []);

const toTime = (text: string): TimeText => (text.trim() === '0' ? 0 : text.trim());

/** The errors that can be found without a run. */
export function findFigureErrors(draft: DraftFigures): readonly FigureError[] {
  const issues = zFigures.safeParse(toStepFigures(draft)).error?.issues ?? [];
  return issues.map(({ path, message }) => ({ field: path[1] as FigureField, message }));
}
