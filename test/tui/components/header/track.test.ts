import { expect, test } from 'vitest';
import { drawTrack, findTimeOfCell } from '../../../../tui/components/header/track.ts';
import { at, openScenario } from '../../../support/ui/open-scenario.ts';

/** Each cell is a second. The service crashes at 10 s, and the agents notice that within a health check. */
function open(config: string) {
  const run = openScenario(
    `{ system: news, variant: hardened, nodes: 2, duration: 40s, config: { phase: together, ${config} },
    network: { latency: 10ms }, faults: { at: 10s, crash: commission1 } }`,
  );
  const draw = () => drawTrack(run.view(), 40, { omitsChurn: true });
  return { ...run, draw, read: () => draw().map(([glyph]) => glyph) };
}

test('the span of a recovery stays on the track, and a click on its end goes there', () => {
  const { press, view, draw, read } = open('healthEvery: 8s');
  press(...at('30s'));
  const [{ untilUs: timeUs }] = view().repairs;
  const end = Math.floor(timeUs / 1e6);
  expect(end).toBeGreaterThan(12);
  expect(read().slice(9, end + 2)).toEqual(['━', '▾', ...Array(end - 11).fill('▒'), '✓', '━']);
  expect(findTimeOfCell(draw(), end, view())).toBe(timeUs);
});

test('a recovery within the cell of its fault is marked beside it', () => {
  const { press, read } = open('healthEvery: 500ms, healthTimeout: 400ms');
  press(...at('30s'));
  expect(read().slice(10, 13).join('')).toBe('▾✓━');
});

test('a fault and a bookmark in one cell show as the fault', () => {
  const { press, session, screen } = open('healthEvery: 8s');
  press(...at('10.01s'));
  session.act({ kind: 'bookmark', title: 'Here' });
  press(...at('30s'));
  expect(screen().split('\n')[1].match(/[▾⚑]/g)).toEqual(['▾']);
});
