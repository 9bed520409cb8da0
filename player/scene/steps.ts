/** The steps of the followed request: its messages in the order of sending, with their numbers. */
import type { Arrow, OperationRecord, Scene, SceneStep, Simulation } from '../../sim/index.ts';
import { dropText } from '../../sim/steps/text.ts';
import { fateOf, type TracedMessage } from '../step-by-step/request-trace.ts';
import type { Texts } from '../wording/texts.ts';

export interface ShownStep extends SceneStep {
  /** From 1. The copies of a multicast share a number, and so do equal replies to them. */
  readonly number: number;
  /** The step is a sentence about the whole system, and has no sender or receiver. */
  readonly isSummary?: boolean;
  /** Of a summary. */
  readonly tone?: 'right' | 'wrong' | 'plain';
}

/** The event that sent it tells a further attempt from a copy. */
type TracedStep = SceneStep & { readonly cause?: number };

/** A message that the transport has sent again is one step, with the fate of its last copy. */
export function listSteps(
  trace: readonly TracedMessage[],
  followed: OperationRecord | null,
  simulation: Simulation,
  texts: Texts,
): readonly SceneStep[] {
  const steps = new Map<string, TracedStep>();
  const requests = followed?.endUs === null ? simulation.pendingWorkOf(followed.id, 'request') : [];
  for (const traced of trace.toSorted((a, b) => a.sentIn - b.sentIn)) {
    const { from, to, message, kind, sequence, cause } = traced;
    const fate = fateOf(traced);
    const words = [texts.message(message), message.kind];
    // After a step back, the log has the objects of an earlier execution, so their identity says nothing.
    const isUnsent = () =>
      requests.some((each) => each.isUnsent && each.to === to && each.subject?.kind === message.kind);
    const result =
      describeFailure(traced) ?? (fate === 'sent' ? describeWait(traced, isUnsent(), simulation) : undefined);
    steps.set(`${cause} ${from} ${to} ${words[0]}`, {
      from,
      to,
      message,
      sequence,
      cause,
      fate,
      words,
      result,
      isReply: kind === 'reply',
      ...(simulation.plan.system.messages?.[message.kind]?.isRefusal && { isBadNews: true }),
    });
  }
  return [...steps.values()];
}

function describeWait({ from, to }: TracedMessage, isUnsent: boolean, { world }: Simulation): string | undefined {
  if (world.process(to).status === 'paused') return 'waits: it is paused';
  if (!isUnsent) return undefined;
  if (!world.alive(to)) return 'waits: it is down';
  return world.reachable(from, to) ? 'connecting' : 'waits: unreachable';
}

function describeFailure({ failure, dropCause }: TracedMessage): string | undefined {
  if (dropCause !== undefined && dropCause !== 'abandoned') return dropText(dropCause);
  if (failure === undefined) return dropCause && dropText(dropCause);
  return failure.reason === 'refused' ? 'refused: it is down' : `no response: ${failure.reason}`;
}

/** @param traced the steps of a scene that has none of its own. They follow its choice of arrows and words. */
export function completeSteps(
  scene: Scene,
  traced: readonly SceneStep[],
  arrows: readonly Arrow[],
): readonly ShownStep[] | undefined {
  // A flood has thousands of messages, so a graph lists only steps of its own.
  if (scene.form === 'graph') return scene.steps && numberSteps(scene.steps);
  // A scene may have arrows that are no messages of the followed request.
  const isOwn = ({ message }: Arrow) => !traced.some((step) => step.message === message);
  const steps = (scene.steps ?? [...traced, ...(scene.arrows ?? []).filter(isOwn)]).flatMap(
    (step: SceneStep): ShownStep[] => {
      const arrow = arrows.find(({ to, message }) => to === step.to && message === step.message);
      const isDrawn =
        arrow !== undefined || arrows.some(({ from, to }) => step.isReply && from === step.to && to === step.from);
      if (scene.steps === undefined && scene.arrows !== undefined && !isDrawn) return [];
      const words = scene.steps === undefined && arrow?.words.length ? arrow.words : step.words;
      return [{ ...step, words, number: arrow?.step ?? 0, isWrong: step.isWrong ?? arrow?.isWrong ?? false }];
    },
  );
  return scene.form === 'ring' ? foldReplies(steps) : numberSteps(steps);
}

function numberSteps(steps: readonly TracedStep[]): readonly ShownStep[] {
  // The latest steps that fan out from one sender, or are replies to one receiver.
  let [count, fan] = [0, [] as ShownStep[]];
  return steps.map((step, index) => {
    const isInFan = ({ from, to, isReply }: SceneStep) =>
      isReply === step.isReply &&
      (isReply ? from !== step.from && to === step.to : from === step.from && to !== step.to);
    const isLater = !step.isReply && step.cause !== steps[index - 1]?.cause;
    if (step.message === undefined || isLater || !fan.every(isInFan)) fan = [];
    fan.push({ ...step, number: fan.find(({ words }) => words[0] === step.words[0])?.number ?? ++count });
    return fan[fan.length - 1];
  });
}

/** On a ring, a step has the number of its arrow. A reply that has arrived is the result of its request. */
function foldReplies(steps: readonly ShownStep[]): readonly ShownStep[] {
  const folded: ShownStep[] = [];
  for (const step of steps) {
    const asked = step.isReply ? folded.findLastIndex(({ from, to }) => from === step.to && to === step.from) : -1;
    if (asked < 0) folded.push({ ...step, number: step.number || (folded.at(-1)?.number ?? 0) + 1 });
    else if (step.fate === 'arrived') folded[asked] = { ...folded[asked], result: step.words[0] };
    else folded.push({ ...step, number: folded[asked].number });
  }
  return folded;
}
