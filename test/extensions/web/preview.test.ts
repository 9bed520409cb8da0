import { describe, expect, it } from 'vitest';
import { type PreviewResult, runPreview } from '../../../extensions/web/preview.ts';
import { Player } from '../../../player/time-travel/player.ts';
import type { Injection } from '../../../player/timeline/timeline.ts';
import { BEATS, crashOf, GREETINGS, playerOf, QUIET } from '../../player/open.ts';
import { loadText } from '../../support/load-text.ts';
import { loaded } from '../../support/sim/play.ts';
import { tried } from '../support/preview.ts';

const CRASH: Injection = {
  afterEvent: 8,
  action: crashOf('greeter-1'),
  label: 'crash it',
  entry: { crash: 'greeter-1' },
};

describe('a trial', () => {
  function tried(text: string, injections: readonly Injection[] = [], show: readonly string[] = []) {
    const steps = runPreview(loadText(text).plan, injections, show);
    const shares: number[] = [];
    for (let step = steps.next(); ; step = steps.next()) {
      if (step.done) return { ...(step.value as PreviewResult), shares };
      shares.push(step.value);
    }
  }

  it('has the figures of its run', () => {
    const text = `${GREETINGS}expect: [ all are up: always ]`;
    const { fingerprint, ...figures } = tried(text, [], ['round trip', 'unknown']);
    expect(fingerprint).toBe(playerOf(text, 10e6).simulation.fingerprint);
    expect(figures).toMatchInlineSnapshot(`
      {
        "expectations": [
          {
            "finding": "false at 3s: greeter-2 is missing",
            "result": "failed",
            "text": "The invariant "all are up" must hold.",
          },
        ],
        "hasPassed": false,
        "live": 3,
        "messages": 7,
        "noResult": 0,
        "right": 0.75,
        "shares": [],
        "shown": [
          {
            "unit": "us",
            "value": 70000,
          },
          {
            "unit": "",
            "value": null,
          },
        ],
      }
    `);
  });

  it('has the changes by hand at their events', () => {
    const player = playerOf(GREETINGS, 1.5e6);
    player.inject(CRASH.action, CRASH.label, {});
    player.forward(Infinity);
    expect(tried(GREETINGS, player.timeline.injections)).toMatchObject({
      fingerprint: player.simulation.fingerprint,
      live: 2,
    });
  });

  it('reports its progress in a long run', () => {
    const { shares } = tried(BEATS);
    expect(shares.length).toBeGreaterThan(0);
    expect(shares).toEqual(shares.filter((share) => share > 0 && share <= 1).toSorted((a, b) => a - b));
  });

  it('has no share of right answers without any', () => {
    expect(tried(QUIET).right).toBeNull();
  });

  it('has a share if as many answers are wrong as right', () => {
    expect(tried(GREETINGS.replace(/.*at: [16]s.*\n/g, '')).right).toBe(0.5);
  });

  it('fails if the system breaks a rule', () => {
    expect(() => tried(QUIET.replace('1h', '1s, breaksAtBeat: 1'))).toThrow(/greeter-0/);
  });
});

it('a trial with changes by hand is the run of their branch', () => {
  const text = `system: chord
duration: 30s
nodes: 8
config: { successors: 1, replicas: 1, stabilize: 5s, fixFingers: 5s }
workload: { lookup: { rate: 2/s } }
`;
  const player = new Player(loaded(text).plan);
  player.forward(10_000_000, 100_000);
  player.inject(
    { kind: 'crash', who: [{ kind: 'name', name: 'n3' }], restartAfterUs: null, guard: false },
    'crash',
    {},
  );
  player.forward(Infinity, 100_000);
  const { fingerprint, live } = tried(text, [], player.timeline.injections);
  expect(fingerprint).toEqual(player.simulation.fingerprint);
  expect(live).toBe(7);
});
