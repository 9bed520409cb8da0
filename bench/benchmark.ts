/** A row of `npm run bench`: what is measured, and what it should reach. */
export interface Benchmark {
  readonly name: string;
  /** Takes minutes or gigabytes: measured only when asked for. */
  readonly onRequest?: true;
  /** Flags for the process that measures it, such as the size of its heap. */
  readonly flags?: readonly string[];
  run(): Outcome | Promise<Outcome>;
}

/** The result of a row. */
export interface Outcome {
  readonly value: string;
  /** The threshold, or ''. If the value misses it, the benchmark fails. */
  readonly threshold: string;
  /** Whether the value meets the threshold. */
  readonly reached: boolean;
  /** A target that may be missed; '' if there is none. */
  readonly goal?: string;
  readonly goalReached?: boolean;
  /** Details of the measurement. */
  readonly details: string;
  /** Nanoseconds of processor time for each message, for the plot of `scaling`. */
  readonly nsEach?: number;
}

export type Measurement = { readonly name: string; readonly outcome: Outcome };

/** The targets for a measured value. */
export interface Targets {
  /** Whether higher or lower values are better. */
  readonly better: 'more' | 'less';
  readonly threshold?: number | undefined;
  readonly goal?: number;
  /** Formats a value. */
  format(value: number): string;
}

export function compareWithTargets(
  value: number,
  { better, threshold, goal, format }: Targets,
  details: string,
): Outcome {
  // NaN reaches no target.
  const reaches = (target: number | undefined) =>
    target === undefined || (better === 'more' ? value >= target : value <= target);
  const formatTarget = (target: number | undefined) =>
    target === undefined ? '' : `${better === 'more' ? '≥' : '≤'} ${format(target)}`;
  return {
    value: format(value),
    threshold: formatTarget(threshold),
    reached: reaches(threshold),
    goal: formatTarget(goal),
    goalReached: reaches(goal),
    details,
  };
}

// Formats of values.

export const asRatio = (value: number): string => value.toFixed(3);
export const asPercent = (value: number): string => `${(value * 100).toFixed(1)} %`;
export const asSeconds = (value: number): string => `${value.toFixed(1)} s`;
export const asKiB = (bytes: number): string => `${(bytes / 1024).toFixed(2)} KiB`;
export const asGiB = (bytes: number): string => `${(bytes / 1024 ** 3).toFixed(2)} GiB`;
export const asMillions = (rate: number): string => `${(rate / 1e6).toFixed(2)} M/s`;
export const asCount = (count: number): string => count.toLocaleString('en');
