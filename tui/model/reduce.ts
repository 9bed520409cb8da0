/** The terminal's reducer. A state and an action give the next state and some commands. */

import { nextSpeed } from '../../session/playback/speed.ts';
import { isFiltering, NO_FILTER } from '../../session/view/log-filter.ts';
import type { Moment } from '../../session/view/view-model.ts';
import { choices } from '../../session/view/what-if-menu.ts';
import { actionForLetter } from '../../sim/lesson/lesson.ts';
import { type ActionName, withKey } from '../keys/bindings.ts';
import type { Colours } from '../screen/theme.ts';
import type { Command, Reduced, UiAction } from './action.ts';
import { answered, edited, openingText, promptFor, typed } from './prompt.ts';
import { type PanelName, type PromptPurpose, type Screen, scrollOf, type Ui } from './ui.ts';

/** What the reducer needs besides its state, such as the order in which `n` selects nodes. */
export interface Surroundings {
  readonly moment: Moment;
  readonly order: readonly number[];
  /** The visible panels. The focus moves through these. */
  readonly panels: readonly PanelName[];
  /** The number of rows in a page. */
  readonly page: number;
  /** The path that the cursor of the inspector is on, if it can be opened or closed. */
  readonly pathAtCursor: string | null;
  /** Whether a long jump or a search is in progress. */
  readonly isUnderWay: boolean;
  /** What the terminal can show. */
  readonly colours: Colours;
  /** The file for a recording: the current one, or a free name. */
  readonly recordingName: () => string;
}

export function reduce(ui: Ui, action: UiAction, around: Surroundings): Reduced {
  switch (action.type) {
    case 'resized':
      return only({ ...ui, size: action.size });
    case 'stop':
      return and({ ...ui, notice: null }, { kind: 'lesson', step: { kind: 'goTo', stop: action.stop } });
    case 'letter': {
      const step = ui.lesson && actionForLetter(ui.lesson.lesson, ui.lesson.state, action.letter);
      return step === null ? only(ui) : and({ ...ui, notice: null }, { kind: 'lesson', step });
    }
    case 'typed':
      return ui.overlay?.kind === 'prompt'
        ? only({ ...ui, overlay: { kind: 'prompt', prompt: typed(ui.overlay.prompt, action.text) } })
        : only(ui);
    case 'edit':
      return edit(ui, action, around.moment);
    case 'choose':
      return choose({ ...ui, notice: null }, action.key, around.moment);
    case 'named':
      return named({ ...ui, notice: null }, action.name, around);
  }
}

function only(ui: Screen): Reduced {
  return { ui, commands: [] };
}

function and(ui: Screen, ...commands: readonly Command[]): Reduced {
  return { ui, commands };
}

function noticed(ui: Screen, text: string, tone: 'info' | 'warn' = 'info'): Reduced {
  return only({ ...ui, notice: { text, tone } });
}

// --- Prompts and menus ---

function edit(ui: Ui, { edit: what }: Extract<UiAction, { type: 'edit' }>, moment: Moment): Reduced {
  if (ui.overlay?.kind !== 'prompt') return only(ui);
  const { prompt } = ui.overlay;
  if (what === 'cancel') return only({ ...ui, overlay: null });
  if (what !== 'submit') return only({ ...ui, overlay: { kind: 'prompt', prompt: edited(prompt, what) } });
  const answer = answered(prompt, ui, moment);
  if (!answer.ok) return only({ ...ui, overlay: { kind: 'prompt', prompt: { ...prompt, error: answer.error } } });
  return { ui: { ...answer.ui, overlay: null }, commands: answer.commands };
}

function ask(ui: Ui, purpose: PromptPurpose, moment: Moment, text = openingText(purpose, ui, moment)): Reduced {
  const prompt = promptFor(purpose, text);
  return only({ ...ui, overlay: { kind: 'prompt', prompt } });
}

function choose(ui: Ui, key: string, moment: Moment): Reduced {
  const choice = choices(ui, moment).find((candidate) => candidate.key === key);
  const closed: Ui = { ...ui, overlay: null };
  if (choice === undefined) return only(closed);
  const { does, obstacle } = choice;
  if (obstacle !== null) return noticed(ui, withKey(obstacle), 'warn');
  if (does === 'cut' || does === 'operate') return ask(closed, does, moment);
  return and(closed, { kind: 'whatIf', action: does });
}

// --- Named actions ---

/** Actions that are always the same command. */
const COMMANDS = {
  'event forward': { kind: 'step', events: 1 },
  'event back': { kind: 'step', events: -1 },
  'ten forward': { kind: 'step', events: 10 },
  'ten back': { kind: 'step', events: -10 },
  'next marker': { kind: 'goToMarker', direction: 1, which: 'all' },
  'previous marker': { kind: 'goToMarker', direction: -1, which: 'all' },
  'next chapter': { kind: 'goToMarker', direction: 1, which: 'chapters' },
  'previous chapter': { kind: 'goToMarker', direction: -1, which: 'chapters' },
  'request forward': { kind: 'stepRequest', direction: 1 },
  'request back': { kind: 'stepRequest', direction: -1 },
  'full speed': { kind: 'play', speed: { kind: 'max' } },
  follow: { kind: 'follow' },
  'next wrong answer': { kind: 'goToMarker', direction: 1, which: 'wrong' },
  'without cause': { kind: 'without' },
  repaint: { kind: 'repaint' },
  'lesson on': { kind: 'lesson', step: { kind: 'next' } },
  'lesson back': { kind: 'lesson', step: { kind: 'back' } },
  'lesson again': { kind: 'lesson', step: { kind: 'again' } },
} as const satisfies Partial<Record<ActionName, Command>>;

function named(ui: Ui, name: ActionName, around: Surroundings): Reduced {
  const { moment } = around;
  if (around.isUnderWay && (name === 'play or pause' || name === 'close')) return and(ui, { kind: 'halt' });
  switch (name) {
    case 'play or pause':
      return playOrPause(ui, moment);
    case 'to the start':
      return and(ui, { kind: 'goToEvent', event: moment.firstEvent });
    case 'to the end':
      return and(ui, { kind: 'goTo', timeUs: moment.about.durationUs });
    case 'faster':
      return and(ui, { kind: 'setSpeed', speed: nextSpeed(ui.pace.speed, 1) });
    case 'slower':
      return and(ui, { kind: 'setSpeed', speed: nextSpeed(ui.pace.speed, -1) });
    case 'play backwards':
      return and(ui, { kind: 'play', direction: ui.pace.direction === 1 || !ui.pace.playing ? -1 : 1 });
    case 'go to':
      return ask(ui, 'seek', moment);
    case 'show picture':
    case 'show space-time':
    case 'show log':
    case 'show answers':
    case 'show metrics':
    case 'show inspector':
    case 'show about':
      return only(shown(ui, name.replace('show ', '')));
    case 'show branches':
      return only({
        ...shown(ui, 'branches'),
        branch: Math.max(
          0,
          moment.lines.findIndex((line) => line.isCurrent),
        ),
      });
    case 'next panel':
      return only({ ...ui, focus: neighbour(around.panels, ui.focus, 1) });
    case 'previous panel':
      return only({ ...ui, focus: neighbour(around.panels, ui.focus, -1) });
    case 'up':
      return moved(ui, -1, around);
    case 'down':
      return moved(ui, 1, around);
    case 'page up':
      return moved(ui, -around.page, around);
    case 'page down':
      return moved(ui, around.page, around);
    case 'enter':
      return entered(ui, around);
    case 'close':
      return closed(ui, moment);
    case 'next node':
      return and(ui, { kind: 'select', peer: neighbour(around.order, ui.selected, 1) });
    case 'previous node':
      return and(ui, { kind: 'select', peer: neighbour(around.order, ui.selected, -1) });
    case 'select node':
      return ask(ui, 'select', moment);
    case 'next message':
      return withMessage(ui, 1, moment);
    case 'previous message':
      return withMessage(ui, -1, moment);
    case 'filter':
      return ask({ ...ui, focus: 'log' }, 'filter', moment);
    case 'why': {
      const chosen = ui.focus === 'answers' ? moment.answers[scrollOf(ui, 'answers')] : undefined;
      if (chosen !== undefined) return and(ui, { kind: 'why', answer: chosen.id });
      return and(ui, ui.message === null ? { kind: 'why' } : { kind: 'why', message: ui.message });
    }
    case 'definitions':
      return only({ ...ui, overlay: ui.overlay?.kind === 'definitions' ? null : { kind: 'definitions', scroll: 0 } });
    case 'help':
      return only({ ...ui, overlay: ui.overlay?.kind === 'help' ? null : { kind: 'help', scroll: 0 } });
    case 'large type':
      return only({ ...ui, large: !ui.large });
    case 'colours':
      return only({ ...ui, colours: nextColours(ui.colours, around.colours) });
    case 'what if':
      return only({ ...ui, overlay: { kind: 'what-if' } });
    case 'mark':
      return marked(ui);
    case 'bookmark':
      return ask(ui, 'bookmark', moment);
    case 'to the trunk':
      return switched(ui, 0, moment);
    case 'compare':
      return compared(ui, moment);
    case 'save branch':
      if (moment.line.id === 0)
        return noticed(ui, 'The trunk is the scenario itself. Change something first (x).', 'warn');
      return ask(ui, 'save', moment);
    case 'record':
      return ask(ui, 'record', moment, around.recordingName());
    case 'lesson stop':
    case 'lesson letter':
      return only(ui);
    case 'suspend':
      // A run that plays would have to catch up with the time in the shell.
      return and(ui, { kind: 'pause' }, { kind: 'suspend' });
    case 'quit':
      return and({ ...ui, isQuitting: true }, { kind: 'quit' });
    default:
      return and(ui, COMMANDS[name]);
  }
}

/** In turn: the terminal's background, the other one, no colours. Sixteen colours fit both. */
function nextColours(now: Colours, own: Colours): Colours {
  const order: readonly Colours[] =
    own === 'dark' ? ['dark', 'light', 'none'] : own === 'light' ? ['light', 'dark', 'none'] : [own, 'none'];
  return order[(order.indexOf(now) + 1) % order.length];
}

function playOrPause(ui: Ui, { finished }: Moment): Reduced {
  if (ui.pace.playing) return and(ui, { kind: 'pause' });
  if (finished) return noticed(ui, 'The run is over. Go back (←), to the start (home) or quit (q).');
  return and(ui, { kind: 'play' });
}

function shown(ui: Ui, panel: PanelName): Screen {
  // The same key again goes back to the picture.
  const main = ui.main === panel ? 'picture' : panel;
  return { ...ui, main, focus: main === panel ? main : home(ui), overlay: null };
}

/** The panel that has the focus while the picture is in the main place. */
function home({ lesson }: Ui): PanelName {
  return lesson === null ? 'picture' : 'lesson';
}

function neighbour<T>(list: readonly T[], of: T | null, step: 1 | -1): T {
  const index = of === null ? -1 : list.indexOf(of);
  if (index < 0) return step === 1 ? list[0] : list[list.length - 1];
  return list[(index + step + list.length) % list.length];
}

/** Arrow keys: what they move depends on what is open and where the focus is. */
function moved(ui: Ui, by: number, { order, moment }: Surroundings): Reduced {
  const { overlay, focus } = ui;
  if (overlay?.kind === 'help' || overlay?.kind === 'definitions')
    return only({ ...ui, overlay: { ...overlay, scroll: Math.max(0, overlay.scroll + by) } });
  switch (focus) {
    case 'picture':
    case 'space-time':
      return and(ui, { kind: 'select', peer: neighbour(order, ui.selected, by > 0 ? 1 : -1) });
    case 'branches':
      return only({ ...ui, branch: Math.max(0, ui.branch + Math.sign(by)) });
    case 'answers': {
      // The run stands, or the list would move under the cursor.
      const answers = Math.max(0, Math.min(moment.answers.length - 1, scrollOf(ui, 'answers') + by));
      return and({ ...ui, scroll: { ...ui.scroll, answers } }, { kind: 'pause' });
    }
    case 'log':
      // The log is read from its end: up is further back.
      return only({ ...ui, scroll: { ...ui.scroll, log: Math.max(0, scrollOf(ui, 'log') - by) } });
    default:
      return only({ ...ui, scroll: { ...ui.scroll, [focus]: Math.max(0, scrollOf(ui, focus) + by) } });
  }
}

function entered(ui: Ui, { moment, pathAtCursor }: Surroundings): Reduced {
  if (ui.focus === 'branches') {
    const { line } = moment.lines[Math.min(ui.branch, moment.lines.length - 1)];
    return switched(ui, line.id, moment);
  }
  if (ui.focus === 'inspector' && pathAtCursor !== null) {
    const isToggled = ui.toggled.includes(pathAtCursor);
    const toggled = isToggled ? ui.toggled.filter((path) => path !== pathAtCursor) : [...ui.toggled, pathAtCursor];
    return only({ ...ui, toggled });
  }
  if (ui.focus === 'answers') {
    const answer = moment.answers[scrollOf(ui, 'answers')];
    return answer === undefined ? only(ui) : and({ ...ui, main: 'picture' }, { kind: 'hold', answer: answer.id });
  }
  if (ui.selected === null) return noticed(ui, SELECT_FIRST);
  return only({ ...ui, main: 'inspector', focus: 'inspector' });
}

/** Each press closes one thing, in the order below. */
function closed(ui: Ui, { held }: Moment): Reduced {
  if (ui.overlay !== null) return only({ ...ui, overlay: null });
  if (ui.explanation !== null) return and(ui, { kind: 'dismiss' });
  if (ui.main !== 'picture') return only({ ...ui, main: 'picture', focus: home(ui) });
  if (held !== null) return and({ ...ui, scroll: { ...ui.scroll, answers: 0 } }, { kind: 'hold', answer: null });
  if (ui.focus === 'log' && isFiltering(ui.filter)) return only({ ...ui, filter: NO_FILTER });
  if (ui.message !== null) return only({ ...ui, message: null });
  if (ui.marked.length > 0) return only({ ...ui, marked: [] });
  return and(ui, { kind: 'select', peer: null });
}

function withMessage(ui: Ui, step: 1 | -1, { flights, peers }: Moment): Reduced {
  if (flights.length === 0) return noticed(ui, 'No message is in flight.');
  const selected = flights.find(({ sequence }) => sequence === ui.message) ?? null;
  const { sequence, from, to, text } = neighbour(flights, selected, step);
  const name = (address: number) => peers[address]?.name ?? '?';
  return noticed({ ...ui, message: sequence }, `${name(from)} → ${name(to)}: ${text}`);
}

const SELECT_FIRST = 'Select a node first: n for the next one, s by name.';

function marked(ui: Ui): Reduced {
  const { selected } = ui;
  if (selected === null) return noticed(ui, SELECT_FIRST);
  const isMarked = ui.marked.includes(selected);
  return only({ ...ui, marked: isMarked ? ui.marked.filter((each) => each !== selected) : [...ui.marked, selected] });
}

function switched(ui: Ui, line: number, moment: Moment): Reduced {
  // A selected message belongs to its branch.
  const message = line === moment.line.id ? ui.message : null;
  return and({ ...ui, message }, { kind: 'switchTo', line });
}

/** The line under the cursor, or the present one. */
function compared(ui: Ui, { lines, line }: Moment): Reduced {
  const isListed = ui.main === 'branches' || ui.focus === 'branches';
  const pointed = isListed ? lines[Math.min(ui.branch, lines.length - 1)].line : line;
  return and(ui, { kind: 'compare', line: pointed.id });
}
