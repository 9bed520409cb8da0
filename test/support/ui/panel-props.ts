/** What panels and pictures are given, from a real run that has come so far. */

import { REAL_TIME } from '../../../player/pacing/speed.ts';
import { Player } from '../../../player/time-travel/player.ts';
import { buildViewModel } from '../../../player/view-model/build-view-model.ts';
import { computeStatistics } from '../../../player/view-model/statistics.ts';
import type { ViewModel } from '../../../player/view-model/view-model.ts';
import { Texts } from '../../../player/wording/texts.ts';
import type { OperationRecord, Plan } from '../../../sim/index.ts';
import type { Scenario } from '../../../sim/scenario/load.ts';
import { initialScreen, type Ui } from '../../../tui/model/ui.ts';
import type { Size } from '../../../tui/screen/surface.ts';

export const RELAY_SCENARIO: Scenario = {
  head: 'Shows: numbers go round.',
  title: 'Numbers go round while nodes come and go',
  shows: 'numbers go round.',
  text: '# Shows: numbers go round.\nsystem: relay\nduration: 10s\n',
  file: 'relay.yaml',
};

/** A player that has come to that virtual time. */
export function playedTo(plan: Plan, timeUs: number): Player {
  const player = new Player(plan);
  player.goToTime(timeUs);
  player.finishSeek();
  return player;
}

export function viewModelOf(
  player: Player,
  selected: number | null = null,
  scenario = RELAY_SCENARIO,
  followed: OperationRecord | null = null,
): ViewModel {
  const { simulation } = player;
  const texts = new Texts(simulation.plan.system, simulation.world);
  return buildViewModel(player, scenario, texts, computeStatistics(simulation), [], {
    selected,
    lossesForUs: 0,
    recentUs: 3e6,
    followed,
    trace: [],
    isDetailed: true,
    held: null,
    explained: null,
    listedUpTo: simulation.events,
  });
}

export function uiOf(size: Size, changes: Partial<Ui> = {}): Ui {
  const pace = { playing: false, direction: 1, speed: REAL_TIME } as const;
  const screen = initialScreen({ size, main: 'picture', colours: 'none', large: false });
  return { ...screen, pace, selected: null, lesson: null, figure: null, explanation: null, lecture: null, ...changes };
}
