/**
 * The numbers of stored formats. A reader takes all numbers up to its own, and a missing number
 * means 1. Recordings, reports, traces and the journals of hunts define their numbers themselves.
 */
export const FORMATS = {
  /**
   * 2: a step has the hash of its effects, not of its state. 3: segments may be appended.
   * 4: no tags, fields of timers or saved data.
   */
  'live log': 4,
  /** 2: an exit says whether it is a limit of the simulator. */
  'output of hosted code': 2,
  /** In a link or an HTML file. */
  run: 1,
  'study journal': 1,
  'saved progress': 1,
  /** Of `serve`. 2: the data is wrapped, to make room for the number. */
  'saved data': 2,
  /** `--json` of the commands that print no report. */
  result: 1,
} as const;

export type FormatName = keyof typeof FORMATS;

/** Why this version cannot read data with this format number; null if it can. */
export function explainUnreadable(name: FormatName, found: unknown = 1): string | null {
  const known = FORMATS[name];
  if (typeof found === 'number' && Number.isInteger(found) && found >= 1 && found <= known) return null;
  return `the ${name} has format ${JSON.stringify(found)}, but this version reads up to format ${known}; you need a newer one`;
}
