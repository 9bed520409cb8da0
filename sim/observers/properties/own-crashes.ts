import type { Effect } from '../../contract/effect.ts';
import type { Address, ProtocolTypes } from '../../contract/protocol-types.ts';
import type { Observer } from '../../engine/observer.ts';
import type { RunView } from '../../engine/run-view.ts';
import { RunReader } from '../part.ts';
import type { Monitors } from './monitors.ts';

/**
 * Checks the required properties when a process crashes by itself. With periodic checks, a restart
 * before the next one would erase the reason from its state.
 */
export class OwnCrashes<P extends ProtocolTypes> extends RunReader<P> implements Observer<P> {
  readonly isNeeded: boolean;
  private readonly monitors: Monitors<P>;
  private readonly required: readonly string[];

  constructor(run: RunView<P>, monitors: Monitors<P>) {
    super(run);
    const { properties } = run.plan.system;
    this.monitors = monitors;
    this.required = Object.keys(properties).filter((name) => properties[name].isRequired);
    this.isNeeded = !monitors.checksEachEvent && this.required.length > 0;
  }

  beforeEffect(_address: Address, { kind, name }: Effect<P>): void {
    if (kind === 'exit' && name === 'crash' && this.run.hasBegun) this.monitors.checkOnly(this.required);
  }
}
