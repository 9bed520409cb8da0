/** A reader of a small detailed screen sees the fault and its repair. `test/protocols/pictures/` checks that the words are true. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { plainText } from '../../../player/wording/rich-text.ts';
import { toAscii } from '../../../tui/screen/ascii.ts';
import { loadText } from '../../support/load-text.ts';
import { eachNth } from '../../support/long.ts';
import { openScenario, SMALL } from '../../support/ui/open-scenario.ts';

/** A starter, whose own fault comes at 20 s. */
function open(system: string, ...overrides: readonly string[]) {
  const text = readFileSync(`scenarios/start/${system}.yaml`, 'utf8');
  const run = openScenario(loadText(text, { overrides }), { size: SMALL, isDetailed: true });
  function sceneAt(seconds: number) {
    run.session.act({ kind: 'goTo', timeUs: Math.round(seconds * 1e6) });
    run.clock.passUntil(() => !run.session.player.isSeeking);
    return run.view().scene;
  }
  function screenAt(seconds: number) {
    sceneAt(seconds);
    run.session.driver.redraw();
    return run.screen();
  }
  return { sceneAt, screenAt };
}

const [SERVED, REGISTERED] = [/✓ areas served without commission1/, /✓ all live \w+ registered/];

test.each(
  eachNth(2, [
    ['chord', 'crash: n7', /n12→n7 wrong.*n7 crashed/s, 23, /n12→n10 fixed/],
    ['gossip', 'crash: n1', /n1 stopped .* trusted by 15/, 68, /✓ n1 forgotten after/],
    ['news', 'crash: commission1', /✗ no service for/, 40, SERVED],
    ['news', 'pause: commission1', /✗ no service for/, 40, SERVED],
    ['news', 'isolate: commission1', /✗ no service for/, 40, SERVED],
    ['news', 'crash: primary', /✗ no primary: database is down/, 40, /✓ standby took over/],
    ['supernode', 'crash: supernode-1', /\d not registered/, 60, REGISTERED],
    ['superpeer', 'crash: superpeer-1', /\d orphans/, 50, REGISTERED],
  ]),
)('%s with "%s"', (system, fault, damage, repairedAt, repair) => {
  const { screenAt } = open(system, `faults={ at: 20s, ${fault} }`);
  expect(screenAt(0)).not.toMatch(/✗|wrong/);
  expect(screenAt(20.02)).toMatch(damage);
  expect(screenAt(20.02)).not.toMatch(repair);
  expect(screenAt(repairedAt)).toMatch(repair);
});

describe('news', () => {
  test('announces a failover back to the first database', () => {
    const faults = '[{ at: 5s, crash: { nodes: database, restart: after 15s } }, { at: 30s, crash: standby }]';
    expect(open('news', `faults=${faults}`, 'workload=[read: { rate: 0.2/s }]').screenAt(50)).toContain(
      '✓ database took over',
    );
  });

  test('still has a primary if only the agents are isolated', () => {
    expect(open('news', 'faults={ at: 2s, partition: [agent, rest] }').screenAt(3)).not.toContain('no primary');
  });

  test('keeps the count of hidden replicas apart from the areas of a service', () => {
    const { screenAt } = open('news');
    const screens = [5, 6, 7, 8, 9].map(screenAt).join();
    expect(screens).toMatch(/\+2/);
    expect(screens).not.toMatch(/serves [a-z, ]+\+\d/);
  });
});

describe('gossip', () => {
  test('keeps each suspicion in its steps while peers forget, and drops the old arrows', () => {
    const { steps, links } = open('gossip').sceneAt(60);
    expect(steps.filter(({ words }) => words[0] === 'suspects n1')).toHaveLength(15);
    expect(steps.at(-1).words).toEqual(['forgets n1']);
    expect(links).toEqual([]);
  });

  test('follows one rumor among many, and the dead peer until that is forgotten', () => {
    const { sceneAt } = open('gossip', 'config.strategy=rumor', 'script=[]');
    const names = Array.from({ length: 22 }, (_, i) => sceneAt(12 + 3 * i).marks.find(({ isNamed }) => isNamed).label);
    expect(names.filter((name, i) => name !== names[i - 1])).toEqual(['n0', 'n1', 'n0']);
  });

  test('leaves a waiting peer in its place while the tree grows, whose last branches differ in ASCII', () => {
    const [early, late] = [13, 14].map(open('gossip').screenAt);
    const locate = (screen: string) => screen.split('\n').map((row) => row.indexOf('○ n7'));
    expect(late).toContain('○ n7');
    expect(locate(late)).toEqual(locate(early));
    expect(toAscii(late)).toMatch(/\+>.*`>/s);
  });

  test('gives the expiry of a list by the clock of its holder, and none if receipts postpone it', () => {
    const readLists = (...overrides: string[]) =>
      open('gossip', 'nodes=3', ...overrides)
        .sceneAt(35)
        .boxes[0].rows.map(({ words }) => plainText(words))
        .join();
    const [expiry] = /expires in \d+s/.exec(readLists());
    expect(readLists('faults=[{ at: 1s, skew: { nodes: n0, by: -20s } }, { at: 20s, crash: n1 }]')).toContain(expiry);
    expect(readLists('variant=described')).not.toContain('expire');
  });
});
