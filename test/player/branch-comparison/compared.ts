/** Comparisons in a session, with their results. */
import { crashOf, type open } from '../open.ts';

type Opened = ReturnType<typeof open>;

export function compareWith({ session, clock, state }: Opened, timeline: number) {
  session.act({ kind: 'compare', timeline });
  clock.passUntil(() => !session.isComparing);
  const { alert } = state();
  if (alert?.kind !== 'difference') throw new Error('nothing was compared');
  return alert;
}

export function differenceAfterCrash(opened: Opened, seconds: number, name: string) {
  opened.goTo(seconds);
  opened.act({ kind: 'whatIf', action: crashOf(name) });
  return compareWith(opened, 0).difference;
}
