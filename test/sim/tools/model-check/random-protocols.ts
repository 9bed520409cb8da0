/**
 * Small random protocols without clocks, and scenarios for them. A process remembers all its inputs
 * and draws, so two interpreters agree on its state only if they agree on all that happened to it.
 */
import * as fc from 'fast-check';
import { defineSystem, settings } from '../../../../sim/index.ts';
import { loadText } from '../../../support/load-text.ts';

const EFFECTS = {
  send: (ctx, to) => ctx.send(to, { kind: 'news' }),
  ordered: (ctx, to, state) => ctx.send(to, { kind: 'letter', number: state.log.push('wrote') }, 'ordered'),
  disconnect: (ctx, to) => ctx.disconnect(to),
  multicast: (ctx) => ctx.multicast('all', { kind: 'news' }),
  joinGroup: (ctx) => ctx.joinGroup('all'),
  leaveGroup: (ctx) => ctx.leaveGroup('all'),
  request: (ctx, to) => ctx.request(to, { kind: 'question' }, to, 120_000),
  reply: (ctx, _, state) => state.request !== null && ctx.reply(state.request, { kind: 'answer' }),
  setTimer: (ctx, id) => ctx.setTimer({ kind: 'tick' }, 30_000, id % 2),
  cancelTimer: (ctx, id) => ctx.cancelTimer('tick', id % 2),
  save: (ctx, _, state) => ctx.save(state.log.length),
  complete: (ctx, _, state) => state.operation !== null && ctx.complete(state.operation, { kind: 'done' }),
  note: (ctx) => ctx.note({ kind: 'remark' }),
  exit: (ctx) => ctx.exit(),
  crash: (ctx) => ctx.exit('crash'),
  draw: (ctx, _, state) => state.log.push(`drew ${ctx.random.int(2)}`),
};

/** A rule makes one process ask for an effect at its first input of a kind. */
function createMachine(rules) {
  const react = (state, on: string, ctx) => {
    const isFirst = state.log.filter((line) => line.startsWith(on)).length === 1;
    for (const rule of rules)
      if (isFirst && rule.at === ctx.self && rule.on === on) EFFECTS[rule.effect](ctx, rule.to, state);
    return state;
  };
  return {
    start: (boot, saved, ctx) => react({ log: [`${boot} ${saved}`], request: null, operation: null }, boot, ctx),
    handle(state, { id, ...input }, ctx) {
      const { kind, from = input.peer, group, tag, reason, message } = input;
      const log = [...state.log, [kind, from, group, tag, reason, message?.number].join(' ')];
      return react({ ...state, log, ...(id !== undefined && { [input.kind]: id }) }, input.kind, ctx);
    },
  };
}

/** `p0` and `p1` are peers, `p2` is external, and address 3 exists only after a join. */
function createSystem(rules) {
  const machine = createMachine(rules);
  const spec = (role: string, address: number) => ({ role, name: `p${address}`, host: null, boot: 'start' });
  const count = (counts, key: string) => [...counts, key].sort();
  return defineSystem({
    name: 'random',
    roles: { peer: machine, service: { description: 'External.', machine, isExternal: true } },
    membership: {
      populate: () => ['peer', 'peer', 'service'].map(spec),
      join: (world) => spec('peer', world.size),
      reboot: () => 'again',
    },
    operations: { act: { description: 'Acts.', arguments: settings({}), make: () => ({ kind: 'act' }) } },
    judge: {
      init: () => [],
      watches: () => true,
      observe: (counts, { kind, address, from, status }) => count(counts, [kind, address, from, status].join(' ')),
      observeEffect: (counts, address, { kind }) => count(counts, `${kind} ${address}`),
      verdict: () => ({ verdict: 'correct' }),
    },
  });
}

const process = fc.constantFrom(0, 0, 1, 1, 2);
const who = fc.constantFrom('p0', 'p1', 'p1', 'all', 'peer');
const rule = (at: number, on: string, effect: string, to = 0) => ({ at, on, effect, to });

/** Rules that belong together. Single random rules would seldom lead to a message and its response. */
const exchange = fc
  .tuple(process, fc.constantFrom(0, 1, 1, 1, 2, 3), fc.constantFrom('start', 'start', 'operation'), fc.nat(5))
  .map(
    ([from, to, on, index]) =>
      [
        [rule(from, on, 'send', to)],
        [rule(from, on, 'request', to)],
        [rule(from, on, 'request', to), rule(to, 'request', 'reply'), rule(from, 'reply', 'complete')],
        [rule(to, 'start', 'joinGroup'), rule(from, on, 'multicast')],
        [rule(from, on, 'ordered', to), rule(from, on, 'ordered', to), rule(to, 'datagram', 'ordered', from)],
        [rule(from, on, 'ordered', to), rule(from, on, 'disconnect', to), rule(to, on, 'ordered', from)],
      ][index],
  );

/** @param isDeterministic leaves out timers and everything that draws a random number. */
export function randomProtocols(isDeterministic: boolean) {
  const effects = Object.keys(EFFECTS).filter((name) => !(isDeterministic && /Timer|draw/.test(name)));
  const inputs = [
    'start',
    'start',
    'datagram',
    'request',
    'reply',
    'failure',
    'disconnect',
    'timer',
    'operation',
    'leave',
  ];
  const target = isDeterministic ? who : fc.oneof(who, who, fc.constantFrom('any', ['p0', 'any']));
  const action = fc.oneof(
    { weight: 3, arbitrary: target.map((nodes) => ({ crash: { nodes, restart: 'after 15ms' } })) },
    { weight: 2, arbitrary: target.map((node) => ({ act: { node } })) },
    ...['crash', 'restart', 'leave'].map((kind) => target.map((nodes) => ({ [kind]: nodes }))),
    fc.constant({ join: {} }),
  );
  return fc.record({
    exchanges: fc.array(exchange, { minLength: 1, maxLength: 2 }),
    rules: fc.array(
      fc.record({ at: process, on: fc.constantFrom(...inputs), effect: fc.constantFrom(...effects), to: fc.nat(3) }),
      { maxLength: 5 },
    ),
    actions: fc.array(fc.tuple(fc.integer({ min: 1, max: 80 }), action), { maxLength: 2 }),
    transport: fc.constantFrom('tcp', 'udp'),
    isSupervised: fc.boolean(),
  });
}

export function planProtocol({ exchanges, rules, actions, transport, isSupervised }, network: object) {
  const scenario = {
    system: 'random',
    duration: '1s',
    network: { ...network, requests: { transport } },
    script: actions.map(([ms, action]) => ({ at: `${ms}ms`, ...action })),
    ...(isSupervised && { supervise: { nodes: 'p1', after: '10ms' } }),
  };
  const systems = new Map([['random', createSystem([...exchanges.flat(), ...rules])]]);
  return loadText(JSON.stringify(scenario), { systems }).plan;
}

/** What a property can see, without times and without the ids of requests and operations. */
export function describeWorld(world, judgeState): string {
  const processes = Array.from({ length: world.size }, (_, address) => {
    const { status, incarnation, state } = world.process(address);
    return `p${address} ${status} ${incarnation}: ${state.log}`;
  });
  const operations = [...world.pending(), ...world.ended()].map(({ issuer, status }) => `${issuer} ${status}`);
  return [...processes, operations.sort(), judgeState].join(' | ');
}
