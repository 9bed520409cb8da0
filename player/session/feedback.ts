/** The session's messages to the user. They stay until the next action. */
import { type ContractViolation, formatContractViolation } from '../../sim/index.ts';
import type { Alert, Notice } from './state.ts';

export class Feedback {
  notice: Notice | null = null;
  alert: Alert | null = null;
  /** The contract violation of the previous frame. */
  private violation: ContractViolation | null = null;
  private hasShownStack = false;

  notify(text: string, tone: Notice['tone'] = 'info'): void {
    this.notice = { text, tone };
  }

  clear(): void {
    this.notice = null;
    this.alert = null;
  }

  /** Called for each frame. Tells the user when the run arrives at a contract violation. */
  reportViolation(violation: ContractViolation | null): void {
    if (violation === this.violation) return;
    this.violation = violation;
    if (violation === null) return;
    this.notify(`The run ends here: ${formatContractViolation(violation)}`, 'bad');
    // The details are shown only once, because the user will step back and forth here.
    if (this.hasShownStack) return;
    this.hasShownStack = true;
    const lines = [violation.message, ...violation.stack.map((frame) => `    at ${frame}`)];
    this.alert = { kind: 'violation', lines };
  }
}
