/**
 * Processes that send each other numbered messages over connections, and close those at random. Each
 * checks what it gets against the guarantee, without any knowledge of how connections work.
 */
import { defineMachine, defineSystem, eachLive, settings, z } from '../../../lib/protocol.ts';

/** Each end gives its connection a name of its own, and learns the other end's from the first message. */
function open(state, peer: number) {
  if (state.links[peer] !== undefined) return state;
  const link = { name: `${state.name}.${state.opened}`, theirs: null, sent: 0, got: 0 };
  return { ...state, opened: state.opened + 1, links: { ...state.links, [peer]: link } };
}

function update(state, peer: number, fields: object) {
  return { ...state, links: { ...state.links, [peer]: { ...state.links[peer], ...fields } } };
}

function forget(state, peer: number) {
  const { [peer]: _, ...links } = state.links;
  return { ...state, links };
}

/** @param answers how many more messages this one causes. */
function say(before, peer: number, answers: number, ctx) {
  const state = open(before, peer);
  const { name, theirs, sent } = state.links[peer];
  ctx.send(peer, { kind: 'word', name, yours: theirs, number: sent, answers }, 'ordered');
  return update(state, peer, { sent: sent + 1 });
}

function hangUp(state, peer: number, ctx) {
  ctx.disconnect(peer);
  return peer === ctx.self ? state : forget(state, peer);
}

function chat(before, ctx) {
  const { random, config } = ctx;
  let state = before;
  for (let left = random.int(4); left >= 0; left--) {
    // Some addresses are those of no process.
    const peer = random.int(config.nodes + (random.chance(0.02) ? 3 : 0));
    // With a slow disk, the later effects wait.
    if (random.chance(0.1)) ctx.save(state.starts);
    state = random.chance(config.hangUps) ? hangUp(state, peer, ctx) : say(state, peer, random.int(3), ctx);
  }
  return state;
}

function findViolation({ name, theirs, got }, message): string | null {
  if (theirs !== null && theirs !== message.name) return 'mixes two connections';
  if (message.number !== got) return `expects message ${got}, but gets ${message.number}`;
  return message.yours === null || message.yours === name ? null : 'gets a message for an earlier connection';
}

const peer = defineMachine({
  start(_boot, saved, ctx) {
    const starts = (saved ?? 0) + 1;
    ctx.save(starts);
    return { name: `${ctx.self}.${starts}`, starts, opened: 0, links: {}, ends: {}, violation: null };
  },
  onOperation(state, { id, operation: { kind, to, answers } }, ctx) {
    ctx.complete(id, { kind: 'done' });
    if (kind === 'chat') return chat(state, ctx);
    const next = kind === 'hangUp' ? state : say(state, to, answers, ctx);
    return kind === 'say' ? next : hangUp(next, to, ctx);
  },
  onDatagram(before, { from, message }, ctx) {
    let state = open(before, from);
    const link = state.links[from];
    state = { ...state, violation: state.violation ?? findViolation(link, message) };
    state = update(state, from, { theirs: message.name, got: link.got + 1 });
    if (message.answers === 2 && ctx.random.chance(ctx.config.hangUps)) state = hangUp(state, from, ctx);
    return message.answers > 0 ? say(state, from, message.answers - 1, ctx) : state;
  },
  onDisconnect(state, { peer, reason }, ctx) {
    const link = state.links[peer];
    if (link === undefined) return { ...state, violation: `is told (${reason}) of a connection that it does not have` };
    if (reason === 'refused' && link.got > 0) return { ...state, violation: 'is refused after a message' };
    ctx.note({ kind: reason, theirs: link.theirs, got: link.got });
    return { ...forget(state, peer), ends: { ...state.ends, [reason]: (state.ends[reason] ?? 0) + 1 } };
  },
  onLeave(state, ctx) {
    ctx.exit();
    return say(state, 0, 0, ctx);
  },
});

/** @param stateOf null for a process that does not run. @returns what is wrong once all is quiet. */
export function findUnsettled(address: number, stateOf: (address: number) => { links: object } | null): string | null {
  for (const [peer, { sent }] of Object.entries(stateOf(address).links)) {
    const other = stateOf(Number(peer))?.links[address];
    if (other === undefined) return `has a half-open connection to ${peer}`;
    if (other.got !== sent) return `has sent ${sent} messages to ${peer}, which got ${other.got}`;
  }
  return null;
}

const operation = (kind: string) => ({
  description: kind,
  arguments: settings({ to: z.int().default(0), answers: z.int().default(0) }),
  make: (given) => ({ kind, ...given }),
});

export const talkers = defineSystem({
  name: 'talkers',
  roles: { peer },
  settings: settings({ hangUps: z.number().default(0.2).describe('How often a process closes a connection.') }),
  operations: Object.fromEntries(['chat', 'say', 'hangUp', 'sayAndHangUp'].map((kind) => [kind, operation(kind)])),
  judge: {
    init: () => ({ sent: {}, reasons: {}, violation: null }),
    observeEffect: (judged, _address, { kind, value }) =>
      kind === 'send' ? { ...judged, sent: { ...judged.sent, [value.name]: value.number + 1 } } : judged,
    observe(judged, seen) {
      if (seen.kind !== 'noted') return judged;
      const { kind, theirs, got } = seen.note;
      const isEarly = kind === 'closed' && theirs !== null && judged.sent[theirs] !== got;
      const violation = isEarly ? `closed after ${got} of ${judged.sent[theirs]} messages` : judged.violation;
      return { ...judged, violation, reasons: { ...judged.reasons, [kind]: true } };
    },
  },
  properties: {
    prefix: {
      description: 'A prefix of each connection arrives, in order and once, and all of it before "closed".',
      check: (world, judged) => judged.violation ?? eachLive(world, ({ state }) => state.violation),
    },
    settled: {
      description: 'Each connection is open at both ends or at neither, and all its messages have arrived.',
      check(world) {
        const stateOf = (address: number) => (world.alive(address) ? world.process(address).state : null);
        return eachLive(world, ({ address }) => findUnsettled(address, stateOf));
      },
    },
  },
});
