/**
 * The oracle of a report's two tables. It reads only the trace and the list of results, and knows only
 * what the manual says. It shares no code with the report.
 */
const CORRECT = ['correct', 'refused', 'fresh', 'accurate', 'done', 'unchanged'];
const NO_RESULT = ['failed', 'incomplete', 'unanswered', 'aborted', 'overdue'];
const overdueAfterUs = (operation: string) => (/upload|download/.test(operation) ? 300e6 : 10e6);

/** @param results the lines of `--results all`. Only they have the requests that no process accepted. */
export function readRun(lines: readonly string[], results) {
  const [{ system }, ...rest] = lines.map((line) => JSON.parse(line));
  const events = rest.filter(({ type }) => type === 'event');
  const follows = events.flatMap((event) => event.follows.map((each) => ({ us: event.us, event, ...each })));
  const select = (what: string) => follows.filter((each) => each.what === what);
  const endUs = rest.at(-1).us;
  const verdicts = new Map(select('verdict').map((each) => [each.id, each]));
  const begun = select('input').filter(({ kind, id }) => kind === 'operation' && id >= 0);
  const requests = results.flatMap(({ kind, operation, id, startUs }) => {
    if (kind === 'unserved') return { operation, startUs, endUs: startUs, verdict: 'unserved', column: 'noResult' };
    if (kind !== 'answer') return [];
    const dueUs = startUs + overdueAfterUs(operation);
    const { verdict, us } = verdicts.get(id) ?? { verdict: dueUs < endUs ? 'overdue' : null, us: dueUs };
    return { operation, startUs, endUs: us, verdict, column: findColumn(verdict, system) };
  });
  const isComplete = begun.every(({ id }) => results.some((line) => line.id === id));
  const [actions, properties, exits] = ['action', 'property', 'exit'].map(select);
  return { events, actions, properties, exits, requests, isComplete };
}

function findColumn(verdict: string | null, system: string) {
  if (verdict === null) return 'unfinished';
  if (CORRECT.includes(verdict) || (verdict === 'stale' && system === 'gossip')) return 'correct';
  return NO_RESULT.includes(verdict) ? 'noResult' : 'wrong';
}

export function countRequests({ requests }) {
  const counts = {};
  for (const { operation, column } of requests) {
    counts[operation] ??= { correct: 0, wrong: 0, noResult: 0, unfinished: 0 };
    counts[operation][column]++;
  }
  return counts;
}

// --- Faults ---

const ENDED_BY = { crash: 'restart', leave: 'restart', pause: 'resume', partition: 'heal', isolate: 'heal' };

/** Each firing, with the time until which it lasts in any case. */
function listFirings({ actions, events, exits, properties }) {
  return actions.flatMap(({ label, changed, us, event }) => {
    const [kind, target] = label.split(/,? /);
    const isOfNetwork = ['partition', 'isolate', 'degrade'].includes(kind);
    if (!/^(crash|crashHost|pause|skew|disk|leave|join|drop|churn:)$/.test(kind) ? !isOfNetwork : changed === 0)
      return [];
    const byItself = events.filter((each) => each.cause === event.seq && /^(action-end|restart)$/.test(each.kind));
    const byHand = actions.filter((each) => each.us > us && each.label === `${ENDED_BY[kind]} ${target}`);
    const heals = actions.filter((each) => each.us > us && isOfNetwork && each.label === 'heal');
    const [end = null] = /drop|churn/.test(kind) ? [] : [...byItself, ...byHand, ...heals].map((each) => each.us);
    const isLasting = isOfNetwork || kind === 'pause' || kind === 'disk';
    const leaves = kind === 'leave' || label.endsWith(' leaves');
    const address = events.findLast((each) => each.name === target && each.us <= us)?.process;
    const exitUs =
      leaves && exits.find((each) => each.us >= us && (each.process ?? each.event.process) === address)?.us;
    const repeats = kind === 'churn:' || event.kind === 'fault-rate';
    const source = kind === 'churn:' || kind === 'drop' ? kind : label;
    const lateUs = isLasting && end !== null ? findLateDamage(us, end, events, properties) : us;
    const lastsUs = isLasting ? (end ?? Infinity) : us;
    return { source, repeats, us, end, lastsUs, exitUs: Math.max(exitUs || us, lateUs) };
  });
}

/** The last time at which a request that was sent during a fault ends after it, and violates a property. */
function findLateDamage(fromUs: number, untilUs: number, events, properties): number {
  const causeOf = ({ cause }) => (cause < 0 ? undefined : events.find(({ seq }) => seq === cause));
  const wasSentDuring = (ending) => {
    // An event of the workload names no process.
    const isRequest = ({ process = ending.process, follows }) =>
      process === ending.process && follows.some(({ what }) => what === 'request');
    let step = causeOf(ending);
    while (step !== undefined && !isRequest(step)) step = causeOf(step);
    return step !== undefined && step.us >= fromUs && step.us < untilUs;
  };
  const late = properties.filter(
    ({ us, holds, event }) => !holds && us > untilUs && /^(reply|timeout)$/.test(event.kind),
  );
  return late.findLast(({ event }) => wasSentDuring(event))?.us ?? fromUs;
}

/** The plain definition: a fault is open until none lasts and all properties hold. */
function findRepair(fromUs: number, firings, properties) {
  const listFalse = (us: number) =>
    [...new Map(properties.filter((each) => each.us <= us).map(({ name, holds }) => [name, holds]))].flatMap(
      ([name, holds]) => (holds ? [] : name),
    );
  const lasts = (us: number) => firings.some((each) => each.us <= us && us < Math.max(each.lastsUs, each.exitUs));
  const times = [...properties.map(({ us }) => us), ...firings.flatMap(({ lastsUs, exitUs }) => [lastsUs, exitUs])];
  const later = [fromUs, ...times.filter((us) => us > fromUs && us < Infinity).sort((a, b) => a - b)];
  const closedUs = later.find((us) => !lasts(us) && listFalse(us).length === 0) ?? Infinity;
  const lastUs = later.findLast((us) => us <= closedUs && listFalse(us - 1).length > 0 && listFalse(us).length === 0);
  const wasFalse = (name: string, sinceUs: number) =>
    listFalse(sinceUs).includes(name) ||
    properties.some((each) => each.name === name && !each.holds && each.us >= sinceUs && each.us <= closedUs);
  return { closedUs, turnedUs: lastUs ?? null, isFalse: listFalse(closedUs).length > 0, wasFalse };
}

/** @param names the properties of a repair. The scenario must expect each, so that the trace has its changes. */
export function listRows(run, names: readonly string[]) {
  const properties = run.properties.filter(({ name }) => names.includes(name));
  const firings = listFirings(run);
  const faults = [...new Set(firings.map(({ source }) => source))].flatMap((source) => {
    const own = firings.filter((each) => each.source === source);
    const [{ us, repeats }, last] = [own[0], own.at(-1)];
    const lastUs = repeats ? (last.end ?? last.us) : last.us;
    const fault = { beganUs: us, lastUs, repeats, endedUs: repeats ? lastUs : last.end, lastsUs: last.lastsUs };
    const { end } = last;
    const restart = { beganUs: end, lastUs: end, repeats, endedUs: null, lastsUs: end, isReturn: true };
    return repeats || end === null ? [fault] : [fault, restart];
  });
  const rows = [];
  for (const fault of faults.sort((a, b) => a.beganUs - b.beganUs)) {
    const repair = findRepair(fault.lastUs, firings, properties);
    const open = rows.find((row) => row.repeats === fault.repeats && row.closedUs >= fault.beganUs);
    const row = open ?? { ...fault, ends: [] };
    Object.assign(row, findRepair(row.beganUs, firings, properties).closedUs < repair.closedUs || !open ? repair : {});
    row.ends.push(fault);
    if (!open && (!fault.isReturn || repair.isFalse || repair.turnedUs > fault.beganUs)) rows.push(row);
  }
  const harms = new Map([null, ...rows].map((row) => [row, { wrong: 0, noResult: 0, lastHarmUs: null }]));
  for (const { startUs, endUs, column } of run.requests.filter(({ column }) => /wrong|noResult/.test(column))) {
    const begun = rows.filter(({ beganUs }) => beganUs <= endUs);
    const open = begun.filter(({ closedUs }) => closedUs >= startUs).sort((a, b) => a.repeats - b.repeats);
    const harm = harms.get(
      open[0] ?? begun.toSorted((a, b) => b.closedUs - a.closedUs || a.repeats - b.repeats)[0] ?? null,
    );
    harm[column]++;
    harm.lastHarmUs = Math.max(harm.lastHarmUs ?? 0, endUs);
  }
  const toCells = (row) => {
    const repairedUs = !row.isFalse && row.turnedUs > row.beganUs ? row.turnedUs : null;
    const endsUs = row.ends.flatMap(({ endedUs }) => endedUs ?? []);
    const hasEnded = endsUs.length > 0 && row.ends.every(({ lastsUs }) => lastsUs < Infinity);
    const repair = row.isFalse ? 'open' : repairedUs === null ? 'none' : 'done';
    const endedUs = hasEnded ? Math.max(...endsUs) : null;
    return { beganUs: row.beganUs, endedUs, repeats: row.repeats, repair, repairedUs, ...harms.get(row) };
  };
  return { rows: rows.map(toCells), before: harms.get(null), wasFalse: rows.map(({ wasFalse }) => wasFalse) };
}
