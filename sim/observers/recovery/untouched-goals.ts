/**
 * The properties that held at the last check, and that nothing has touched since. While a fault lasts
 * and the system is in order, nearly each event touches one property; the others need no check then.
 *
 * This only saves time, so no checkpoint has it.
 */
import type { Property } from '../../contract/property.ts';
import type { ProtocolTypes } from '../../contract/protocol-types.ts';
import type { RunView } from '../../engine/run-view.ts';

export class UntouchedGoals<P extends ProtocolTypes> {
  private properties: readonly Property<P>[] = [];
  private judgeState: unknown = null;
  private cuts: unknown = null;
  private readonly run: RunView<P>;

  constructor(run: RunView<P>) {
    this.run = run;
  }

  /** These hold now, and have read only states. */
  remember(properties: readonly Property<P>[]): void {
    this.properties = properties;
    this.judgeState = this.run.judgeState;
    this.cuts = this.run.network.activeCuts;
  }

  forget(): void {
    this.properties = [];
  }

  afterStep(before: P['State'], after: P['State']): void {
    for (const property of this.properties)
      if (property.touchedBy?.(before, after) ?? true)
        this.properties = this.properties.filter((each) => each !== property);
  }

  has(property: Property<P>): boolean {
    const { judgeState, network } = this.run;
    if (network.activeCuts !== this.cuts || !this.properties.includes(property)) return false;
    return judgeState === this.judgeState || property.touchedByJudge?.(this.judgeState, judgeState) === false;
  }
}
