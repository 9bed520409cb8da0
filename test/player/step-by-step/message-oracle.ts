/**
 * Says which messages of a run belong to which request, without the tracer and without the causes
 * of events. Each request has a key, file or text of its own, its marks, which its messages contain.
 */
import { SECOND, Simulation } from '../../../sim/index.ts';

export const keyOf = ({ from, to, message }) => `${from}>${to} ${JSON.stringify(message)}`;

/** Observes what the state machines send and handle. */
class Oracle {
  requests = [];
  sends = [];
  #copies = new Map();
  #calls = new Map();
  #group = new Set();
  /** Of the current step: its event, the message that it handles, and the request that it starts. */
  #step = { event: 0, us: 0 };

  constructor(system, { marksOf, purposes }) {
    this.marksOf = marksOf;
    this.isWork = ({ kind }) => purposes.includes(system.messages[kind].purpose);
  }

  event({ number, timeUs }) {
    this.#step = { event: number, us: timeUs };
  }

  began(record) {
    this.requests.push({ id: record.id, start: this.#step.event, marks: this.marksOf(record), leads: new Set() });
  }

  ended({ id, outcome }) {
    const request = this.requests.find((each) => each.id === id);
    if (outcome) this.#leadTo(request);
    request.end = this.#step.event;
  }

  stopped(process) {
    this.#group.delete(process);
  }

  dropped({ message, from, to }) {
    const send = this.#find(message, from, to);
    if (send) send.dropped ??= this.#step.event;
  }

  input(process, { kind, id, from, to, message, tag }) {
    const { event, us } = this.#step;
    const isOpenCall = (send) =>
      send.kind === 'request' && send.from === process && send.to === to && send.tag === tag && !send.failed;
    const via =
      kind === 'failure'
        ? this.sends.findLast(isOpenCall)
        : this.#find(message, from, process, (send) => kind !== 'reply' || send.call?.tag === tag);
    if (via) via[kind === 'failure' ? 'failed' : 'handled'] ??= { event, us };
    if (kind === 'request') this.#calls.set(id, via);
    const started = kind === 'operation' ? this.requests.find((each) => each.id === id) : undefined;
    this.#step = { event, us, via, started, isRetry: kind === 'timer' || kind === 'failure' };
  }

  effect(from, { kind, target, value: message, tag }) {
    if (kind === 'joinGroup') this.#group.add(from);
    if (!['send', 'request', 'reply', 'multicast'].includes(kind)) return;
    const { event, via, isRetry } = this.#step;
    const call = kind === 'reply' ? this.#calls.get(target) : undefined;
    const { owner, related } = call ?? this.#attribute(message, tag);
    if (owner) this.#leadTo(owner);
    for (const to of kind === 'multicast' ? this.#group : [call?.from ?? target]) {
      const isOverheard = kind === 'multicast' && via?.kind === 'multicast' && to !== via.from;
      const key = keyOf({ from, to, message });
      const send = { key, kind, from, to, message, tag, event, call, owner, related, isOverheard, isRetry };
      this.sends.push(send);
      if (!this.#copies.has(message)) this.#copies.set(message, []);
      this.#copies.get(message).push(send);
    }
  }

  /** Its owner must list a message. A related request may, because the message is its direct side effect. */
  #attribute(message, tag) {
    const { via, started } = this.#step;
    const text = JSON.stringify({ message, tag });
    const named = this.requests.filter(({ marks }) => marks.some((mark) => text.includes(mark)));
    const owner = named.length === 1 ? named[0] : (started ?? via?.owner ?? named[0]);
    if (owner && this.isWork(message)) return { owner, related: [owner] };
    if (named.length > 0) return { related: named };
    return { related: started ? [started] : (via?.related ?? []) };
  }

  #find(message, from, to, fits = () => true) {
    const copies = this.#copies.get(message) ?? [];
    const found = copies.filter((send) => send.from === from && (send.to === to || to < 0) && fits(send));
    return found.find(({ handled }) => !handled) ?? found.at(-1);
  }

  /** The handled message has advanced this request, even if it belongs to another one. */
  #leadTo(request) {
    const { via } = this.#step;
    for (const send of [via, via?.call]) if (send && !request.end) request.leads.add(send);
  }
}

/** The requests of a run, each with the messages that Steps must list (`own`) and may list (`allowed`). */
export function observeRequests(plan, workload, lastStartUs) {
  const oracle = new Oracle(plan.system, workload);
  const { requests, sends } = oracle;
  const run = new Simulation(plan, { observer: oracle });
  run.runUntil(lastStartUs);
  while (run.nowUs + SECOND < plan.durationUs && requests.some(({ end }) => !end)) run.runUntil(run.nowUs + SECOND);
  return requests.map((request) => {
    const hops = sends.filter(({ owner, from, to }) => owner === request && from !== to);
    const own = hops.filter(({ isOverheard, event }) => !isOverheard && event < (request.end ?? Infinity));
    const allowed = sends.filter((send) => send.related.includes(request) || request.leads.has(send));
    return { ...request, hops, own, allowed };
  });
}
