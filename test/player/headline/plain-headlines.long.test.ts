/** Each kind of fault in each built-in system, with all properties expected: the headline tells it in plain words. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { plainText } from '../../../player/wording/rich-text.ts';
import { systems } from '../../../protocols/registry.ts';
import { propertiesOf } from '../../../sim/contract/progress.ts';
import { FAULTS } from '../../../sim/faults/kinds.ts';
import { loadText } from '../../support/load-text.ts';
import { eachNth } from '../../support/long.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';

const SERVERS = { chord: 'n2', gossip: 'n1', news: 'database', supernode: 'supernode-1', superpeer: 'superpeer-1' };
/** Only a datagram can be duplicated. In the other systems, that fault waits in vain. */
const WITH_DATAGRAMS = ['gossip', 'supernode'];

/** By kind: the faults at 3 s and at 4 s, in which `@` is a server, and what some headline must then say. */
const KINDS = {
  crash: [['crash: { nodes: @, restart: after 6s }'], /\S crashed/],
  crashHost: [['crashHost: @'], /crashed with (its|their) host/],
  restart: [['crash: @', 'restart: @'], /\S restarted/],
  restartHost: [['crashHost: @', 'restartHost: @'], /restarted with (its|their) host/],
  pause: [['pause: { nodes: @, for: 6s }'], /was paused/],
  resume: [['pause: @', 'resume: @'], /\S resumed/],
  leave: [['leave: any 1'], /\S left/],
  isolate: [['isolate: { nodes: @, for: 6s }'], /was isolated/],
  partition: [['partition: { between: [any 50%, rest], for: 6s }'], /network was partitioned/],
  heal: [['isolate: @', 'heal: all'], /network healed/],
  degrade: [['degrade: { nodes: @, loss: 100%, for: 6s }'], /network was degraded/],
  skew: [['skew: { nodes: @, by: 1m }'], /clocks? of .+ skewed/],
  disk: [['disk: { nodes: @, writes: refused, for: 6s }'], /disk of \S+ became faulty/],
  delayMessage: [['delayMessage: { by: 2s }'], /from \S+ to \S+ was delayed/],
  dropMessage: [['dropMessage: {}'], /from \S+ to \S+ was dropped/],
  duplicateMessage: [['duplicateMessage: { by: 2s }'], /from \S+ to \S+ was duplicated/],
  deliver: [['deliver: 1000'], /loss of a packet was prevented/],
  // These two name an event by its number, so the test injects them.
  lose: [[], /network lost a message/],
  skip: [[], /scenario skipped an event/],
};

test('the table has each kind of fault', () => {
  expect(Object.keys(KINDS).sort()).toEqual(Object.keys(FAULTS).sort());
});

const cases = Object.keys(SERVERS).flatMap((system) => Object.keys(KINDS).map((kind) => ({ system, kind })));

test.each(eachNth(7, cases))(
  'in $system, the headlines of $kind quote no property and dump no state',
  ({ system, kind }) => {
    const [faults, told] = KINDS[kind];
    const names = Object.keys(propertiesOf(systems.get(system)));
    const overrides = [
      `faults=[${faults.map((fault, index) => `{ at: ${3 + index}s, ${fault.replace('@', SERVERS[system])} }`)}]`,
      `expect=[${names.map((name) => `{ "${name}": always }`)}]`,
      ...['script=', 'measure=', 'cool-down=0s', 'duration=20s'],
    ];
    const loaded = loadText(readFileSync(`scenarios/start/${system}.yaml`, 'utf8'), { overrides });
    const { press, view, screen, session, stepUntil } = openScenario(loaded);
    const headlines = [];
    const look = (...keys) => {
      press(...keys);
      const { sentence, story } = view();
      headlines.push(sentence, ...(story?.sentences.map(plainText) ?? []), screen().split('\n').slice(2, 4).join(' '));
    };
    look(...at('3s'));
    if (faults.length === 0) {
      stepUntil(() => view().flights.length > 0);
      session.act({ kind: 'whatIf', action: { kind, sequence: view().flights[0].sequence } });
    }
    for (const time of ['3.1s', '4.001s', '8s', '9.1s', '12s', '19s']) look(...at(time));
    const fires = kind !== 'duplicateMessage' || WITH_DATAGRAMS.includes(system);
    expect(headlines.some((text) => told.test(text))).toBe(fires);
    const violations = view().chapters.filter((marker) => marker.kind === 'violated');
    for (const { event, clause } of violations.slice(0, 4)) {
      session.act({ kind: 'goToEvent', event });
      look();
      expect(clause).toBeDefined();
    }
    headlines.push(...violations.map(({ clause }) => clause));
    const isTechnical = (text) =>
      names.some((name) => text.includes(`"${name}"`)) || /[[{]|is false|holds? again/.test(text);
    expect(headlines.filter(isTechnical)).toEqual([]);
  },
);
