/** All that a recording stores about its run, read as data. No machine runs, so this never stops to fit. */
import { formatFlow } from '../base/flow-style.ts';
import type { Output } from '../contract/hosting.ts';
import type { World } from '../contract/world.ts';
import { listBranches } from '../recording/lecture.ts';
import type { Recording, StoredFact } from '../recording/recording.ts';
import type { LiveEntry } from '../scenario/live-log.ts';
import type { Plan } from '../scenario/plan.ts';

/** By time, and then the outputs of hosted code, which have only an order. @param world for the names of processes. */
export function listStoredFacts(recording: Recording, plan: Plan, world: World): readonly StoredFact[] {
  const nameOf = (address: number) =>
    address >= 0 && address < world.size ? world.process(address).name : `#${address}`;
  const branches = listBranches(recording, plan).map(({ recording: { moments, ended } }, index, all) => {
    const violations = Object.entries(ended.observed?.violations ?? {});
    return [
      ...moments.map((each) => ({ us: each.us, text: each.kind === 'injection' ? each.label : `[${each.title}]` })),
      ...violations.flatMap(([name, first]) => [
        ...(first === null ? [] : [{ us: first.us, text: `"${name}" is violated` }]),
        ...(first?.untilUs === undefined ? [] : [{ us: first.untilUs, text: `"${name}" holds again` }]),
      ]),
      { us: ended.us, text: `the end, ${ended.how}` },
    ].map(({ us, text }) => ({ us, text: all.length === 1 ? text : `part ${index + 1}: ${text}` }));
  });
  const timed = [
    ...plan.actions.map(({ atUs, label }) => ({ us: atUs, text: `planned: ${label}` })),
    ...(recording.live ?? []).map((entry) => ({ us: entry.us, text: describeEntry(entry, nameOf) })),
    ...branches.flat(),
  ];
  const outputs = [...(recording.outputs?.steps.values() ?? [])].flatMap(describeOutput);
  return [...timed.sort((a, b) => a.us - b.us), ...outputs.map((text) => ({ us: null, text }))];
}

function describeEntry(entry: LiveEntry, nameOf: (address: number) => string): string {
  if (entry.kind === 'scenario') return 'an event of the scenario';
  const name = nameOf(entry.process);
  if (entry.kind === 'start') return `${name} starts`;
  if (entry.kind === 'stop') return `${name} stops: ${entry.how}`;
  if (entry.kind === 'invoke') return `${name} is asked for ${formatFlow(entry.operation)}`;
  if (entry.kind === 'action') return `${name} is told to ${entry.action}${entry.via ? ` via ${entry.via}` : ''}`;
  const { input } = entry;
  if ('message' in input)
    return `${name} gets a ${input.kind} from ${nameOf(input.from)}: ${formatFlow(input.message)}`;
  if (input.kind === 'failure') return `${name} gets no reply from ${nameOf(input.to)}: ${input.reason}`;
  if (input.kind === 'operation') return `${name} begins ${formatFlow(input.operation)}`;
  return input.kind === 'timer' ? `${name} has the timer ${input.timer.kind}` : `${name} is told to leave`;
}

function describeOutput({ lines, log, exit, refused = [] }: Output): readonly string[] {
  return [
    ...lines.map((line) => `output: ${line}`),
    ...log.map((line) => `log: ${line}`),
    ...refused.map((name) => `refused: ${name}`),
    ...(exit === null ? [] : exit.message.split('\n').map((line) => `${exit.kind}: ${line}`)),
  ];
}
