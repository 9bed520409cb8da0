/** The steps of each fault end with the truth. The judge's properties in a plain run say what is true. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { HOPS } from '../../../player/pacing/speed.ts';
import { cutLink, findChoice } from '../../../player/view-model/what-if-menu.ts';
import { plainText } from '../../../player/wording/rich-text.ts';
import { type Action, allProcesses, Simulation } from '../../../sim/index.ts';
import { withCoolDown } from '../../../sim/scenario/cool-down.ts';
import { eachNth } from '../../support/long.ts';
import { loaded, open } from '../open.ts';

const MAX_STEPS = 30;
const ENDING = /[Rr]epaired after .*: \S|[Nn]o property was false|^Nothing is left to repair/;
const readDemo = (system: string) => readFileSync(`scenarios/demo/${system}.yaml`, 'utf8');

/** At the end of the scenario, where a teacher takes over. */
function openClass(text: string, options = {}) {
  const run = open(text, { speed: HOPS, ...options });
  const { session, state } = run;
  const finish = () => {
    while (session.driver.isBusy) session.driver.elapse(200, () => false);
    return state().view.sentence;
  };
  const step = (direction: 1 | -1 = 1) => {
    session.act({ kind: 'playStep', direction });
    return finish();
  };
  /** @param key that of the menu "What if". */
  const inject = (key: string, name: string) => {
    const { view } = state();
    const peer = view.peers.find((each) => each.name === name);
    const { does } = findChoice(key, { selected: peer.address, marked: [], message: view.flights[0]?.sequence }, view);
    const action = does === 'cut' ? cutLink(peer, view.peers.at(peer.address - 1)) : (does as Action);
    session.act({ kind: 'whatIf', action });
  };
  const stepToEnding = () => {
    for (let count = 0; count < MAX_STEPS; count++) {
      const sentence = step();
      if (state().view.scene.steps.at(-1)?.isSummary) return sentence;
    }
    return 'no ending';
  };
  run.goTo(loaded(text).plan.durationUs / 1e6);
  return { ...run, finish, step, inject, stepToEnding };
}

const IN_ORDER = {
  chord: ['ideal ring'],
  supernode: ['indexes accurate', 'every live node registered'],
  superpeer: ['indexes accurate', 'every live peer registered', 'superpeers know each other'],
  news: ['every area is served'],
  gossip: ['all up to date', 'dead metadata gone'],
};

/** Whether a plain run with the same injections is in order now, and 30, 60 and 90 seconds later. */
function listVerdicts(system: string, { session: { player } }: ReturnType<typeof openClass>): boolean[] {
  const run = new Simulation(withCoolDown(loaded(readDemo(system)).plan, 1e9));
  for (const { atUs, action, label } of player.timeline.injections) {
    run.runUntil(atUs);
    run.inject(action, label);
  }
  return [0, 30, 60, 90].map((seconds) => {
    run.runUntil(player.simulation.nowUs + seconds * 1e6);
    const isIrreplaceable = ({ role }) => role === 'database' || role === 'agent';
    return (
      IN_ORDER[system].every((name) => run.plan.system.properties[name].check(run.world, run.judged) === null) &&
      allProcesses(run.world).every((process) => process.status === 'up' || !isIrreplaceable(process))
    );
  });
}

/** The keys of a fault and of its end. */
const FAULTS = { crash: 'cr', pause: 'zz', isolate: 'ih', partition: 'gh', cut: 'kh', leave: 'l', join: 'j' };
const CASES = Object.keys(IN_ORDER).flatMap((system) =>
  allProcesses(new Simulation(loaded(readDemo(system)).plan).world).flatMap(({ name }, index) =>
    Object.keys(FAULTS).flatMap((fault) =>
      // A join needs no node, and gossip has a fixed membership.
      fault === 'join' && (index > 0 || system === 'gossip') ? [] : { system, name, fault },
    ),
  ),
);

test.each(eachNth(17, CASES))('in demo/$system, the steps after $fault $name have a true ending', (each) => {
  const run = openClass(readDemo(each.system));
  for (const [index, key] of [...FAULTS[each.fault]].entries()) {
    run.inject(key, each.name);
    const ending = run.stepToEnding();
    if (index === 0 && 'zigk'.includes(key)) {
      expect(ending).toMatch(key === 'z' ? `${each.name} is paused` : /^The fault still lasts.*partitioned/);
    } else {
      expect(ending).toMatch(ENDING);
      expect(listVerdicts(each.system, run), ending).toEqual(Array(4).fill(!ending.startsWith('Not repaired')));
    }
  }
});

test.each(eachNth(3, Object.keys(IN_ORDER)))(
  'in demo/%s, the steps after a dropped message have a true ending',
  (system) => {
    const run = openClass(readDemo(system));
    let { view } = run.goTo(9);
    while (view.flights.length === 0) ({ view } = run.act({ kind: 'step', events: 1 }));
    run.inject('m', view.peers[0].name);
    const ending = run.stepToEnding();
    expect(ending).toMatch(ENDING);
    expect(listVerdicts(system, run), ending).toEqual(Array(4).fill(!ending.startsWith('Not repaired')));
  },
);

test.each([
  ['supernode', 'c', 'south', /^Not repaired after \d+s: .*zoe/],
  ['news', 'c', 'database', /^Not repaired .*database/],
  ['news', 'c', 'east', /^Nothing is left to repair/],
  ['chord', 'z', '9', /^The fault still lasts .*: 9 is paused/],
])('in demo/%s, the ending of the fault "%s %s" names how the system stands', (system, key, name, expected) => {
  const run = openClass(readDemo(system));
  run.inject(key, name);
  expect(run.stepToEnding()).toMatch(expected);
});

test.each([
  ['a list expires after 5 minutes', readDemo('gossip').replace('expiry: 20s', 'expiry: 5m'), 'zoe'],
  ['a finger is fixed every 50 seconds', readDemo('chord').replace('idBits: 6', 'fixFingers: 50s, idBits: 6'), '52'],
])('a slow repair ends with its recovery if %s', (_, text, name) => {
  const run = openClass(text);
  run.inject('c', name);
  expect(run.stepToEnding()).toMatch(/[Rr]epaired after \d+m/);
});

test('playing a branch also reaches the ending, and then stops', () => {
  const run = openClass(readDemo('supernode'));
  run.inject('c', 'south');
  run.session.act({ kind: 'play' });
  expect(run.finish()).toMatch(/^Not repaired/);
});

test('if the run ends during a repair, its last step says what is broken there', () => {
  const run = openClass(`${readDemo('supernode')}faults: { at: 10s, crash: south }`);
  expect(run.state().view.sentence).toMatch(/^Not repaired after 2s: .*zoe/);
});

test.each([
  ['10s', /[Rr]epaired after/],
  ['off', /^Not repaired .*: .*(out of date|right successor)/],
])('with `reunite: %s`, the steps of chord-partition say whether the rings have merged', (reunite, expected) => {
  const text = readFileSync('scenarios/chord-partition.yaml', 'utf8').replace('idBits: 6', `$&, reunite: ${reunite}`);
  const run = openClass(text);
  run.goTo(33);
  expect(run.stepToEnding()).toMatch(expected);
});

test.each([
  ['its property of convergence decides', {}, /^Nothing is left to repair/],
  ['without properties, it gets no verdict', { properties: {}, repairGoals: undefined }, /not checked/],
])('a system without `describeRecovery`: %s', (_, changes, ending) => {
  const { plan } = loaded(readDemo('news'));
  const run = openClass(readDemo('news'), {
    plan: { ...plan, expect: [], system: { ...plan.system, describeRecovery: undefined, ...changes } },
  });
  run.inject('c', 'east');
  expect(run.stepToEnding()).toMatch(ending);
});

test.each(['supernode', 'superpeer'])(
  'in demo/%s, an ending stays a step when the next fault is injected there',
  (system) => {
    const run = openClass(readDemo(system));
    run.inject('c', 'south');
    const ending = run.stepToEnding();
    run.inject('c', 'max');
    expect(run.step(-1)).toBe(ending);
    run.step(-1);
    expect([run.step(), run.step()]).toEqual([ending, 'Fault: max crashed']);
  },
);

test('the heading of the steps names all faults since the last recovery', () => {
  const run = openClass(readDemo('superpeer'));
  const readFaults = () => plainText(run.state().view.scene.detail).match(/\w+ crashed/g);
  run.inject('c', 'south');
  run.inject('c', 'max');
  expect(readFaults()).toEqual(['south crashed', 'max crashed']);
  run.stepToEnding();
  run.inject('c', 'ida');
  expect(readFaults()).toEqual(['ida crashed']);
});
