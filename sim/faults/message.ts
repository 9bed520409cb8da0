/** Faults that wait for one message: the next that has the right kind, sender and receiver. */
import { z } from 'zod';
import { formatDuration } from '../base/time.ts';
import { durationText } from '../scenario/language/quantities.ts';
import { settings, zPeriod } from '../scenario/language/units.ts';
import { ALL, type Selector, selectorEntry, selectorText } from '../scenario/selector.ts';
import { defineFault, type MessageAim } from './fault.ts';
import { nodes, within, withoutDefaults } from './parts.ts';

const entry = settings({
  message: z.string().optional().describe('The kind of message. Default: any.'),
  from: nodes.optional().describe('Its possible senders. Default: all.'),
  to: nodes.optional().describe('Its possible receivers. Default: all.'),
  by: zPeriod.describe('How much later it arrives.'),
  within,
});

function defineMessageFault(effect: MessageAim['effect'], description: string) {
  return defineFault({
    schema: entry
      .transform(({ message = null, from = ALL, to = ALL, by: byUs, within: withinUs = null }) => ({
        message,
        from,
        to,
        byUs,
        withinUs,
      }))
      .meta({ id: `${effect}Message`, description }),
    label({ message, from, to, byUs }) {
      const what = `the next ${message === null ? 'message' : `"${message}"`}${endText('from', from)}${endText('to', to)}`;
      return messageFaultText(effect, what, byUs);
    },
    entry: ({ message, from, to, byUs, withinUs }) =>
      withoutDefaults({
        message,
        from: isAll(from) ? null : selectorEntry(from),
        to: isAll(to) ? null : selectorEntry(to),
        by: durationText(byUs),
        within: withinUs && durationText(withinUs),
      }),
    inject({ message, from, to, byUs, withinUs }, run) {
      const [senders, receivers] = run.sides([from, to]);
      return run.aim({ effect, message, from: senders, to: receivers, byUs }, withinUs, 'no such message was sent');
    },
    keeps: ['by', 'within'],
  });
}

export const delayMessage = defineMessageFault('delay', 'The next message of a kind arrives much later.');

export const duplicateMessage = defineMessageFault(
  'duplicate',
  'The next datagram of a kind arrives as usual, and again much later.',
);

/** `delay "vote" from n1 to n2 by 2s`. */
export function messageFaultText(effect: MessageAim['effect'], message: string, byUs: number): string {
  const time = formatDuration(byUs);
  return effect === 'delay' ? `delay ${message} by ${time}` : `deliver ${message} again ${time} later`;
}

const isAll = (selector: Selector) => selector.some(({ kind }) => kind === 'all');

function endText(word: string, selector: Selector): string {
  return isAll(selector) ? '' : ` ${word} ${selectorText(selector)}`;
}
