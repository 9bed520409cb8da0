/** Turns the lines that earlier releases wrote into the journal of a study into today's. */
import { addFormerReadings, FIRST_WITHOUT_GUESSES } from './former-readings.ts';
import { isEarlier } from './releases.ts';

interface StoredLine {
  /** The hash of the code that made the run. */
  readonly code: string;
  readonly version?: string | null;
  readonly fingerprint: string;
  readonly broke?: string;
}

/**
 * - Before 0.10.0, a line named no release. A citation or another line with the same code may name
 *   it; otherwise its `version` is null.
 * - Before 0.11.0, a run that its host could not finish was stored too. It has no result, and is left out.
 *
 * @param citations the code and the release that each `CITATION.cff` beside the journals names.
 */
export function migrateStudyJournal<Line extends StoredLine>(
  lines: readonly Line[],
  citations: readonly Pick<StoredLine, 'code' | 'version'>[],
): readonly (Line & { readonly version: string | null })[] {
  const releases = new Map<string, string>();
  for (const { code, version } of [...citations, ...lines]) if (version) releases.set(code, version);
  return lines
    .filter(({ fingerprint, broke }) => fingerprint !== '' || broke === undefined)
    .map((line) => ({ ...line, version: line.version ?? releases.get(line.code) ?? null }));
}

/** The overrides that repeat the run of a line today. The line keeps its own, because they identify the run. */
export function migrateOverrides(
  { version, set }: { readonly version: string | null; readonly set: readonly string[] },
  scenario: string,
): readonly string[] {
  return isEarlier(version ?? '0', FIRST_WITHOUT_GUESSES) ? addFormerReadings(scenario, set) : set;
}
