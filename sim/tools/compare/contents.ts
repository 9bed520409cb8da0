/**
 * A fingerprint covers only the kinds of messages, and no result. So `verify` also hashes their
 * contents, in which a variable of a user's module shows first.
 */
import { withoutCycles } from '../../base/cycles.ts';
import { hashText } from '../../base/hash.ts';
import type { Effect } from '../../contract/effect.ts';
import { toCanonicalJson } from '../../engine/effect-hash.ts';
import { Fingerprint } from '../../engine/fingerprint.ts';
import { ChecksumRecorder, type Checksums } from '../../recording/checksums.ts';
import { MAX_LOCKSTEP_CHECKSUMS } from './lockstep.ts';

/** A hash after the last event, and periodic checksums of it. */
export interface Digest {
  readonly events: number;
  readonly fingerprint: string;
  readonly trail: Checksums;
}

const WITH_CONTENTS: readonly Effect['kind'][] = ['send', 'multicast', 'request', 'reply', 'complete'];

export const hasContents = ({ kind }: Effect) => WITH_CONTENTS.includes(kind);

/** The message or result of an effect, as a text to compare. */
export const serializeContents = (effect?: Effect) => toCanonicalJson([withoutCycles(effect?.value)]);

/** Hashes the messages and the results of a run. */
export class ContentRecorder {
  private readonly hash = new Fingerprint();
  private readonly recorder = new ChecksumRecorder(MAX_LOCKSTEP_CHECKSUMS);
  private events = 0;

  add(effect: Effect): void {
    if (hasContents(effect)) this.hash.mix(hashText(serializeContents(effect)));
  }

  /** Call it between two steps. @param events so far. */
  update(events: number): void {
    this.events = events;
    this.recorder.update({ events, fingerprint: this.hash.text });
  }

  get digest(): Digest {
    return { events: this.events, fingerprint: this.hash.text, trail: this.recorder.checksums };
  }
}
