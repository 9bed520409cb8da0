import type { ProtocolTypes } from '../contract/protocol-types.ts';
import type { Engine } from './engine.ts';

/** A part of a run. It finds the other parts in the engine. */
export class EnginePart<P extends ProtocolTypes> {
  protected readonly engine: Engine<P>;

  constructor(engine: Engine<P>) {
    this.engine = engine;
  }
}

/** What a checkpoint keeps of a part of the run. */
export type SnapshotOf<Part extends { snapshot(): unknown }> = Readonly<ReturnType<Part['snapshot']>>;
