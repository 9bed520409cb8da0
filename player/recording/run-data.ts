import type { PreparedExplanation } from '../why/explainer.ts';

/** A run to open, as an HTML file or a URL stores it. */
export interface RunData {
  /** The number of this format. */
  readonly format?: number;
  /** The version that wrote this data. */
  readonly engine: string;
  readonly scenario: { readonly file: string; readonly text: string };
  readonly seed: string | null;
  readonly overrides: readonly string[];
  /** The text of a recording; null for a scenario. */
  readonly recording: string | null;
  /** The event to open at; null for the start, or the first stop of a lesson. */
  readonly event: number | null;
  /** Where after that event: a change or a bookmark may lie between two events. Ignored without `event`. */
  readonly after?: { readonly injections: number; readonly timeUs: number };
  /** The fingerprint after that event, in the version that wrote this data; null if unknown. */
  readonly fingerprint: string | null;
  /** Only in an HTML file of hosted code, which a browser cannot run. */
  readonly explanations?: readonly PreparedExplanation[];
  /** All parts of a lesson that has several, in order. They count only while `recording` is one of them. */
  readonly parts?: readonly PartData[] | undefined;
  /** For a submission: the part of its lesson to show, in place of the one that it came from. */
  readonly part?: number;
  /** If it is there, the page shows the runs of one of these side by side, and the user chooses which. */
  readonly experiments?: readonly ExperimentData[];
}

export interface PartData {
  /** The name of its file, without `.recording`. */
  readonly name: string;
  /** The text of that file. */
  readonly recording: string;
}

/** Several runs of the scenario. */
export interface ExperimentData {
  /** What sets it apart from the other experiments of its page, such as `partition`. */
  readonly label: string;
  readonly factors: readonly string[];
  readonly runs: readonly ({ readonly label: string } & Pick<RunData, 'seed' | 'overrides'>)[];
}
