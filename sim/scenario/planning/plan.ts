import { type Participant, SetupError, type System } from '../../contract/system.ts';
import { formatDuration } from '../../time.ts';
import { MAX_LOOKS } from '../bounds.ts';
import { defaultSampleUs } from '../defaults.ts';
import { argumentsIn, type WorkloadSettings } from '../language/activity.ts';
import type { ScenarioSettings } from '../language/scenario.ts';
import type { Plan, WorkloadPlan } from '../plan.ts';
import type { Path } from '../tree.ts';
import { type ActionSettings, builtActions, lastDisturbanceUs } from './actions.ts';
import { churnPlan } from './churn.ts';
import type { Draft } from './draft.ts';
import { expectations } from './expect.ts';
import { networkPlan } from './network.ts';
import { participantsOf } from './participants.ts';

/** Makes a plan from the parsed scenario. Contradictions are added to the draft's problems. */
export function builtPlan(system: System, settings: ScenarioSettings, draft: Draft): Plan {
  const faults = draft.entries<ActionSettings>('faults', settings.faults as readonly ActionSettings[] | ActionSettings);
  const script = draft.entries<ActionSettings>('script', settings.script as readonly ActionSettings[] | ActionSettings);
  const built = [...faults, ...script].map(({ entry, path }) => builtActions(entry, path, system, draft));
  const actions = built.flatMap((each) => each.actions);
  const faultRates = built.flatMap((each) => each.faultRates);
  const churn = draft.entries('churn', settings.churn).map(({ entry, path }) => churnPlan(entry, path, draft));
  const ends = [lastDisturbanceUs({ actions, faultRates }), ...churn.map((each) => each.untilUs)].filter(
    (us) => us !== null,
  );
  checkLooks('sample', settings.sample, draft);
  checkLooks('check', settings.check, draft);
  const participants = participantsOf(settings.participants ?? {}, draft);
  const lastFaultUs = ends.length === 0 ? null : Math.max(...ends);
  return {
    system,
    variant: settings.variant,
    ...configured(system, settings, participants, draft),
    nodes: settings.nodes ?? null,
    participants,
    seed: String(settings.seed),
    durationUs: settings.duration,
    network: networkPlan(settings.network, draft),
    churn,
    workload: draft
      .entries<WorkloadEntry>('workload', settings.workload as readonly WorkloadEntry[] | WorkloadEntry)
      .map(({ entry, path }) => workloadPlan(entry, path, draft)),
    actions,
    faultRates,
    supervise: [settings.supervise].flat().map(({ nodes, after }) => ({ who: nodes, afterUs: after })),
    expect: draft
      .entries('expect', settings.expect)
      .flatMap(({ entry, path }) => expectations(entry, path, lastFaultUs, draft)),
    check: settings.check,
    strict: settings.strict,
    sampleUs: settings.sample ?? defaultSampleUs(settings.duration, settings.nodes ?? participants.length),
    measureFromUs: draft.instant(['measure', 'from'], settings.measure.from),
    ...(draft.files.length === 0 ? {} : { files: draft.files }),
  };
}

function configured(
  system: System,
  settings: ScenarioSettings,
  participants: readonly Participant[],
  draft: Draft,
): Pick<Plan, 'config' | 'made'> {
  const traits = { ...system.variants[settings.variant].traits, ...definedIn(settings.traits) };
  const setup = { variant: settings.variant, nodes: settings.nodes ?? null, participants };
  const corrected = (system.corrections ?? []).filter(({ since }) => draft.isBefore(since));
  const former = Object.entries(Object.assign({}, ...corrected.map(({ formerly }) => formerly)));
  const config = {
    ...(settings.config as object),
    ...Object.fromEntries(former.filter(([key]) => !draft.says(['config', key]))),
  };
  try {
    return { config: system.configure(config, traits, setup), made: { settings: config, traits } };
  } catch (error) {
    if (!(error instanceof SetupError)) throw error;
    refuse(error, settings, draft);
    return { config: null };
  }
}

/** Refuses periods that are too short: too many samples between two events would block Ctrl-C. */
function checkLooks(key: 'sample' | 'check', period: number | string | undefined, draft: Draft): void {
  const leastUs = Math.ceil(draft.durationUs / MAX_LOOKS);
  if (typeof period === 'number' && period < leastUs)
    draft.contradiction(
      [key],
      `a period of at least ${formatDuration(leastUs)}, so that it happens at most ${MAX_LOOKS} times in this run`,
    );
}

/** Reports the problem at the participant, at the setting that the message begins with, or at `config`. */
function refuse({ message, participant }: SetupError, { config }: ScenarioSettings, { problems }: Draft): void {
  if (participant !== null) {
    const { entry, key } = participant;
    problems.value(['participants', entry, ...(key === null ? [] : [key])], null, message);
    return;
  }
  const [, key, what] = /^(\w+):? (.*)$/s.exec(message) ?? [];
  if (key === 'nodes' || key === 'participants') problems.value([key], null, what);
  else if (Object.hasOwn(config as object, key)) problems.value(['config', key], null, what);
  else problems.value(['config'], null, message);
}

function definedIn<T>(values: Readonly<Record<string, T | undefined>>): Readonly<Record<string, T>> {
  return Object.fromEntries(
    Object.entries(values).flatMap(([key, value]) => (value === undefined ? [] : [[key, value]])),
  );
}

/** The name of an operation, and its load. */
type WorkloadEntry = Readonly<Record<string, WorkloadSettings>>;

function workloadPlan(entry: WorkloadEntry, path: Path, draft: Draft): WorkloadPlan {
  const [operation] = Object.keys(entry);
  const settings = entry[operation];
  const here = [...path, operation];
  return {
    operation,
    arrivals: arrivals(settings, here, draft),
    perNode: settings.per === 'node',
    issuers: settings.by,
    keys: settings.keys === 'uniform' ? { kind: 'uniform' } : { kind: 'zipf', exponent: settings.keys.zipf },
    ...draft.window(here, settings.from, settings.until),
    count: settings.count ?? null,
    arguments: argumentsIn(settings),
    place: draft.place(path),
  };
}

function arrivals({ rate, every }: WorkloadSettings, path: Path, draft: Draft): WorkloadPlan['arrivals'] {
  if (rate !== undefined && every !== undefined)
    draft.contradiction(path, '`rate` (at random) or `every` (regular), not both');
  if (every !== undefined) return { kind: 'every', us: every };
  if (rate === undefined) draft.contradiction(path, 'how often: rate: 5/s (at random) or every: 200ms (regular)');
  return { kind: 'rate', perSecond: rate ?? 0 };
}
