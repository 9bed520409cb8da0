/** What the oracles of the pictures share. An oracle reads the states of the processes, and nothing of the judge. */
import { plainText } from '../../../player/wording/rich-text.ts';
import type { Scene, World } from '../../../sim/index.ts';

/** Fails unless the statement is true, and counts its kind as checked. */
export type Claim = (kind: string, isTrue: boolean) => void;

export interface Oracle {
  /** Called after each event, for an oracle that needs the past. */
  watch?(): void;
  check(scene: Scene, claim: Claim): void;
}

export const listAll = (world: World) => Array.from({ length: world.size }, (_, address) => world.process(address));

export const listLive = (world: World) => listAll(world).filter(({ status }) => status === 'up' || status === 'paused');

export const areConnected = (world: World, a: number, b: number) =>
  [a, b].every((each) => world.process(each).status === 'up') && world.reachable(a, b) && world.reachable(b, a);

/** The groups of each fact that matches. */
export const readFacts = ({ facts = [] }: Scene, pattern: RegExp) =>
  facts.map((fact) => pattern.exec(plainText(fact))?.slice(1)).filter((groups) => groups !== undefined);
