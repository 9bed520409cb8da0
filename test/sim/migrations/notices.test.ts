import { expect, test } from 'vitest';
import packageJson from '../../../package.json' with { type: 'json' };
import {
  describeEarlierLink,
  describeEarlierScenario,
  describeEarlierScript,
} from '../../../sim/migrations/notices.ts';

const TODAY = packageJson.version;
const namedRelease = (notice: string | null) => notice && (/release ([\d.]*\d)/.exec(notice)?.[1] ?? 'none');

test.each([
  [{}, null],
  [{ version: TODAY }, null],
  [{ version: '0.13.0' }, '0.13.0'],
  [{ system: 'chord', config: { filesUseLinks: true } }, null],
  [{ system: 'chord', config: { filesUseLinks: false } }, '0.20.0'],
  [{ system: 'news', faults: { join: { commission: 'a' } } }, '0.20.0'],
  [{ system: 'news', config: { commissions: 2 } }, '0.20.0'],
  [{ system: 'news', config: { commissions: 2, phase: 'together' } }, null],
  [{ system: 'news', participants: { commission: {} }, faults: { join: { service: 'commission' } } }, null],
  [{ system: 'shop', config: { commissions: 2 } }, null],
])('the scenario %j gets a notice about %s', (written, release) => {
  expect(namedRelease(describeEarlierScenario(written))).toBe(release);
});

test.each([
  ['0.13.0', null, '0.13.0'],
  ['0.13.0', 'a fingerprint', null],
  [TODAY, null, null],
])('a link of %s with %s gets a notice about %s', (engine, fingerprint, release) => {
  expect(namedRelease(describeEarlierLink(engine, fingerprint, {}))).toBe(release);
});

test.each([
  ['0.13.0', false, '0.13.0'],
  [TODAY, true, null],
  [undefined, false, null],
  [undefined, true, 'none'],
])('a key script of %s (clicks: %s) gets a notice about %s', (version, hasClicks, release) => {
  expect(namedRelease(describeEarlierScript(version, hasClicks))).toBe(release);
});
