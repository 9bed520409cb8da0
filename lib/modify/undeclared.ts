/** What a modification uses without a declaration or a handler. The system would lose or ignore it. */
import type { Mistake } from '../../sim/contract/boundary/warning-log.ts';

/** The message has the line of `modify`, where the declaration belongs. */
const locate = () => [];

export const undeclaredField = (name: string): Mistake => ({
  subject: name,
  message: `writes the undeclared field "${name}". Declare it in modify, with its initial value: state: { ${name}: … }`,
  consequence: 'The system may erase the field.',
  locate,
});

export const undeclaredMessage = (kind: string): Mistake => ({
  subject: kind,
  message: `got the undeclared message "${kind}". Declare it in modify, with datagrams: { ${kind}: { purpose, bytes } }, and handle it in messages`,
  consequence: 'The built-in state machine got it.',
  locate,
});

export function missingHandler(section: 'timers' | 'messages', role: string, kind: string): Mistake {
  const input = section === 'timers' ? 'timer' : 'datagram';
  return {
    subject: `${section}.${role}.${kind}`,
    message: `has no handler for the ${input} "${kind}". Handle it in modify, with ${section}: { ${role}: { ${kind}(…) { … } } }, unless it was meant for another role`,
    consequence: 'The input was not handled.',
    locate,
  };
}

export const missingDisconnects = (role: string): Mistake => ({
  subject: `disconnects.${role}`,
  message: `has no handler for the end of a connection, whose last messages may be lost. Handle it in modify, with disconnects: { ${role}(…) { … } }`,
  consequence: 'The input was not handled.',
  locate,
});
