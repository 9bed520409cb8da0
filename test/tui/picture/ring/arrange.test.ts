import { expect, it } from 'vitest';
import { at, openScenario, SMALL } from '../../../support/ui/open-scenario.ts';

const RING = `
system: chord
nodes: 40
duration: 1m
config: { idBits: 16, stabilize: 2s }
network: { latency: 40ms }
`;
const CRASH = `${RING}faults: [ { at: 5s, crash: n7 } ]`;

it('names a crashed peer, the pointer that leads to it, and then the repair', () => {
  const { press, screen, stepUntil, view } = openScenario(CRASH, { size: SMALL, colours: 'none' });
  press(...at('5.001s'));
  expect(screen()).toMatch(/✕ n7 crashed|n7 crashed ✕/);
  const [, predecessor] = /(n\d+)→n7\b/.exec(screen()) ?? [];
  stepUntil(() => view().scene.links?.length === 0);
  expect(screen()).toMatch(new RegExp(`${predecessor}→n\\d+ (fixed|✓)|✓ ${predecessor}→`));
});

it('names the target of each step, also while it is connecting', () => {
  const { press, picture, stepUntil, view } = openScenario(`${RING}workload: [ { lookup: { rate: 1/s } } ]`);
  press(...at('0s'));
  stepUntil(() => view().scene.steps?.at(-1)?.result === 'connecting');
  const [ring] = picture({ columns: 49, rows: 18 }).plain().split('Steps');
  for (const { to } of view().scene.steps ?? []) expect(ring).toMatch(new RegExp(`${view().texts.name(to)}\\b`));
});

it('keeps the plain ring for an old key script with clicks', () => {
  const { press, screen } = openScenario(CRASH, { script: { version: '0.15.0', hasClicks: true } });
  press(...at('5.001s'));
  expect(screen()).not.toContain('→n7');
});
