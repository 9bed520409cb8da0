/**
 * What a user is told of a file that stores no run to compare: a scenario, a link or a key script.
 * The release in such a file is only a label, so each function returns one notice, or null.
 */
import { isRawMap, type RawMap } from '../scenario/syntax/raw.ts';
import { isEarlier, THIS_RELEASE } from './releases.ts';

/** The last release in which Chord's files could bypass the links. */
const LAST_WITH_FREE_FILES = '0.20.0';

/** @param written the scenario, with its overrides. */
export function describeEarlierScenario({ version, system, config }: RawMap): string | null {
  if (version !== undefined && isEarlier(String(version)))
    return `Written for release ${version}. Today's run may differ. Check it, then remove "version".`;
  const skipsLinks = system === 'chord' && isRawMap(config) && /^(false|no|off)$/i.test(String(config.filesUseLinks));
  if (!skipsLinks) return null;
  return `Written for release ${LAST_WITH_FREE_FILES} or earlier. Files always use the links now, so today's run may differ. Check it, then remove "config.filesUseLinks".`;
}

/** For a link without a recording. The player compares a fingerprint, if the link has one. */
export function describeEarlierLink(release: string, fingerprint: string | null, written: RawMap): string | null {
  if (fingerprint === null && isEarlier(release))
    return `Made with release ${release}. The link has no fingerprint, so today's run may differ.`;
  return describeEarlierScenario(written);
}

/** @param release undefined if the script names none. A click depends on the layout, and so needs one. */
export function describeEarlierScript(release: string | undefined, hasClicks: boolean): string | null {
  if (release === undefined ? !hasClicks : !isEarlier(release)) return null;
  const origin = release === undefined ? 'it names no release' : `written for release ${release}`;
  return `${origin}, so its keys and clicks may act differently now. Check the result, then write "version ${THIS_RELEASE}"`;
}

/**
 * For the options of `fuzz`. A seed holds for one release, so a pass may not be that of the run that once failed.
 * @param seed undefined if the test draws many. @param release undefined if the test names none.
 */
export function describeEarlierSeed(seed: number | undefined, release: string | undefined): string | null {
  if (release === undefined)
    return seed === undefined
      ? null
      : 'A "seed" may draw another run in each release: add the "version" in which it failed.';
  if (!isEarlier(release) && !isEarlier(THIS_RELEASE, release)) return null;
  const seeds = seed === undefined ? 'each seed' : `seed ${seed}`;
  return `This is release ${THIS_RELEASE}, so ${seeds} may draw another run than in release ${release}. For a regression test, pass the saved scenario of the failure to simulate.`;
}
