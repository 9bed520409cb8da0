/** The picture of a cluster at 80 × 24, compared with what its clients were told. */
import { expect, test } from 'vitest';
import { at, openScenario, SMALL } from '../../../support/ui/open-scenario.ts';

/** Two items are published before the fault, and three after the failover. */
function drawAfter(fault: string) {
  const script = [1, 2, 20, 22, 24].map(
    (seconds) => `{ at: ${seconds}s, publish: { node: user2, area: sport, text: n${seconds} } }`,
  );
  const run = openScenario(
    `{ system: news, variant: hardened, nodes: 2, duration: 1m, script: [${script}], faults: [${fault}],
      config: { areas: [sport, science], agents: 2, services: 2, replicas: 1, standby: true } }`,
    { size: SMALL },
  );
  run.press(...at('40s'));
  expect(run.view().statistics.counts).toMatchObject({ correct: 5, total: 5 });
  return run.screen().split('\n').slice(4, 17).join('\n');
}

test.each([
  ['', ['✓ can commit', '5 items', 'has all 5 items', 'sport →commission1']],
  ['{ at: 5s, crash: standby }', ['✓ can commit', '3 items behind']],
  ['{ at: 5s, crash: database }', ['✓ can commit', '✗ cannot commit', '3 items behind', 'primary: standby']],
  [
    '{ at: 5s, partition: [[database, user1], rest] }',
    ['✓ can commit', '✗ cannot commit', '3 items behind', 'primary: standby'],
  ],
])('after "%s", it says %j, and cuts, counts and crosses nothing', (fault, texts) => {
  const picture = drawAfter(fault);
  for (const text of texts) expect(picture.replace(/ +/g, ' ')).toContain(text);
  expect(picture).not.toMatch(/…|\d more|\+\d|┼/);
});
