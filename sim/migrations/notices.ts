/**
 * What a user is told of a file that stores no run to compare: a scenario, a link or a key script.
 * The release in such a file is only a label, so each function returns one notice, or null.
 */
import { asRawMap, type RawMap } from '../scenario/syntax/raw.ts';
import { isEarlier, THIS_RELEASE } from './releases.ts';
import { hasFormerNewsKey } from './scenario.ts';

/** A former key shows the age of a scenario that names no release. */
const HAS_FORMER_KEY = 'Written for release 0.20.0 or earlier.';

/** @param written the scenario, with its overrides. */
export function describeEarlierScenario(written: RawMap): string | null {
  const { version, system } = written;
  const { filesUseLinks, phase } = asRawMap(written.config);
  if (version !== undefined && isEarlier(String(version)))
    return `Written for release ${version}. Today's run may differ. Check it, then remove "version".`;
  if (system === 'chord' && /^(false|no|off)$/i.test(String(filesUseLinks)))
    return `${HAS_FORMER_KEY} Files always use the links now, so today's run may differ. Check it, then remove "config.filesUseLinks".`;
  if (system === 'news' && phase == null && hasFormerNewsKey(written))
    return `${HAS_FORMER_KEY} The timers of servers have a random phase now, so today's run may differ. Check it, then rename the keys "commission" and "commissions" to "service" and "services".`;
  return null;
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
      : `A "seed" may draw another run in each release: add the release in which you chose it, as in "version: '${THIS_RELEASE}'".`;
  if (!isEarlier(release) && !isEarlier(THIS_RELEASE, release)) return null;
  const seeds = seed === undefined ? 'each seed' : `seed ${seed}`;
  return `This is release ${THIS_RELEASE}, so ${seeds} may draw another run than in release ${release}. For a regression test, pass the saved scenario of the failure to simulate.`;
}
