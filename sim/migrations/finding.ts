import { isEarlier } from './releases.ts';

/** Up to this release, a finding had no comment that names its run. */
const LAST_WITHOUT_RUN = '0.6.0';
const FINDING_HEADER = /^# (?:Expect: it fails\.|Name the program with --bin\.)\r?$/m;

/** The release of a finding that does not name its run; undefined if the scenario is no finding. */
export function inferReleaseOfFinding(text: string): string | undefined {
  return FINDING_HEADER.test(text) ? `${LAST_WITHOUT_RUN} or earlier` : undefined;
}

/** Whether a search of an earlier release has written this scenario. */
export function isEarlierFinding(text: string): boolean {
  const release = /^# Run: version (\d[\w.-]*\w)/m.exec(text)?.[1];
  return release !== undefined && isEarlier(release);
}
