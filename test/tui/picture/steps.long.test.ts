/** What one frame of 80 × 24 tells about a request. The expected steps are those of the tours' scripts. */
import { expect, it } from 'vitest';
import { at, openScenario, SMALL } from '../../support/ui/open-scenario.ts';

function openAt(scenario: string, time: string) {
  const run = openScenario(scenario, { size: SMALL, colours: 'none' });
  run.press(...at(time));
  return run;
}

it.each([
  [
    'originals/supernode',
    '6.15s',
    [
      /multicast group .* 2\. who has film.avi\? /,
      /no film.avi .*▸film.avi +node-3/,
      /1\. node-1 +→ supernode-1 +who has film.avi\? +not in its index/,
    ],
  ],
  [
    'originals/supernode',
    '7s',
    [
      /2\. supernode-1 → supernode-2 +multicast: who has film.avi\? +in its index/,
      /4\. supernode-1 → node-1 +found at node-3/,
    ],
  ],
  [
    'originals/superpeer',
    '6.37s',
    [
      /╭─ superpeer-1 .*╭─ superpeer-2 .*\n.*no foto.jpg .*▸foto.jpg +ana/,
      /2\. superpeer-1 → superpeer-2 +who has foto.jpg\? +in its index/,
      /▸4\. superpeer-1 → bob +found at ana +in flight/,
    ],
  ],
  [
    'originals/news',
    '7.05s',
    [
      /▸sport +→commission1/,
      /│ sport: Rain stops the│\n.*│ +race +│/,
      /▸1\. ana → agent +who serves sport\? +connecting/,
    ],
  ],
  [
    'originals/gossip',
    '1m11s',
    [/\+song.mp3 unscanned .*lacks song.mp3 .*lacks song.mp3/, /W +who has song.mp3\? +its lists say: no peer/],
  ],
  ['textbook/chord-paper', '2.9s', [/1\. 8 +→ 42 +who owns 54\?/, /2\. \d+ +→ 51 +who owns 54\?/]],
])('%s at %s', (scenario, time, patterns) => {
  const screen = openAt(scenario, time).screen();
  for (const pattern of patterns) expect(screen).toMatch(pattern);
});

function crashDatabase(time: string) {
  const run = openAt('originals/news', time);
  run.select('database');
  run.press('x', 'c');
  run.select('luis');
  return run;
}

it('the only database stays long after its crash, and a hanging request says where it waits', () => {
  const { press, screen } = crashDatabase('16s');
  press(...at('28.5s'));
  expect(screen()).toContain('✕ database crashed');
  expect(screen()).toMatch(/▸3\. luis +→ commission1 +read sport +waits: it is down/);
});

it('a refused connection is a step, with a cross at the crashed server', () => {
  const { press, screen } = crashDatabase('6.9s');
  press(...at('7.9s'));
  expect(screen()).toMatch(/×│.*→ database .*refused: it is down/s);
});

it('the inspector of the database opens with the table of news', () => {
  const { select, press, screen } = openAt('originals/news', '9s');
  select('database');
  press('5');
  expect(screen()).toMatch(
    /Inspector.*\n State.*\n.*news.*\n +area +author +text.*\n.*sport +ana +The final is on Sunday/,
  );
});

it.each(['chord', 'supernode', 'superpeer', 'news', 'gossip'])('the tour of %s can be drawn in ASCII', (system) => {
  const { press, screen } = openScenario(`originals/${system}`, { size: SMALL, colours: 'none', ascii: true });
  press(...at('6.2s'));
  expect(screen()).toMatch(/^[ -~\n]+$/);
});
