/** The keys of the screen with several runs. Those for time are the dashboard's. Enter leads to one run. */

import { REAL_TIME } from '../../player/pacing/speed.ts';
import type { SessionResult } from '../../player/session/state.ts';
import type { VariedRun } from '../../player/side-by-side/runs.ts';
import {
  SideBySide,
  type SideBySideAction,
  type SideBySideOptions,
  type SideBySideState,
} from '../../player/side-by-side/session.ts';
import type { HostFault, HostRow } from '../../player/side-by-side/what-if.ts';
import { parseClock } from '../../sim/base/parse-clock.ts';
import { SECOND } from '../../sim/base/time.ts';
import { parseDuration } from '../../sim/index.ts';
import type { EndReason } from '../../sim/recording/recording.ts';
import { Controls, type ControlsOptions } from '../controls.ts';
import { type ActionName, findAction } from '../keys/bindings.ts';
import type { Size } from '../screen/surface.ts';
import { type Colours, getTheme, type Theme } from '../screen/theme.ts';
import { countHiddenHelp } from './help.tsx';
import { countCells } from './lines.ts';

export type OpenableRun = VariedRun & Pick<ControlsOptions, 'scenario' | 'edits' | 'save' | 'recordings'>;

export interface SideBySideControlsOptions
  extends SideBySideOptions,
    Pick<ControlsOptions, 'size' | 'colours' | 'large' | 'ascii' | 'main' | 'quit' | 'suspend' | 'repaint'> {
  readonly experiment: SideBySideOptions['experiment'] & { readonly runs: readonly OpenableRun[] };
}

export type Overlay =
  | {
      readonly kind: 'what-if';
      readonly hosts: readonly HostRow[];
      readonly cursor: number;
      readonly marked: readonly string[];
      readonly wasPlaying: boolean;
    }
  | { readonly kind: 'go-to'; readonly text: string; readonly isRefused: boolean }
  | { readonly kind: 'facts' }
  | { readonly kind: 'help'; readonly scroll: number };

export const FAULT_KEYS: Readonly<Record<string, HostFault>> = {
  c: 'crash',
  r: 'restart',
  z: 'pause',
  Z: 'resume',
  p: 'partition',
  d: 'slow link',
  l: 'packet loss',
  h: 'heal',
};

/** An event belongs to one run, so a step is a time. */
const ACTIONS: Partial<Record<ActionName, SideBySideAction>> = {
  'event forward': { kind: 'skip', us: SECOND },
  'event back': { kind: 'skip', us: -SECOND },
  'ten forward': { kind: 'skip', us: 10 * SECOND },
  'ten back': { kind: 'skip', us: -10 * SECOND },
  'to the start': { kind: 'goTo', timeUs: 0 },
  'to the end': { kind: 'goTo', timeUs: Infinity },
  faster: { kind: 'faster' },
  slower: { kind: 'slower' },
  'full speed': { kind: 'fullSpeed' },
  'play backwards': { kind: 'play', direction: -1 },
  'to the trunk': { kind: 'undo' },
};

/** Esc first does what it does in any dashboard. */
function hasSomethingToClose(controls: Controls): boolean {
  const { ui, state } = controls.getSnapshot();
  const open = [ui.overlay, ui.explanation, ui.message, ui.selected, state.view.held];
  return ui.main !== 'picture' || ui.marked.length > 0 || open.some((each) => each !== null);
}

export class SideBySideControls {
  readonly session: SideBySide;
  size: Size;
  selected = 0;
  overlay: Overlay | null = null;
  /** The dashboard of the selected run, while that is the screen. */
  opened: Controls | null = null;
  /** The sessions of opened runs that the user has recorded. */
  readonly recorded: SessionResult[] = [];
  private readonly options: SideBySideControlsOptions;
  private colours: Colours;
  private state: SideBySideState | null = null;

  constructor(options: SideBySideControlsOptions) {
    this.options = options;
    this.size = options.size;
    this.colours = options.colours;
    this.session = new SideBySide({ ...options, changed: () => this.redraw() });
  }

  get theme(): Theme {
    return getTheme(this.colours, this.options.large, this.options.ascii);
  }

  read(): SideBySideState {
    this.state ??= this.session.read(countCells(this.options.experiment.runs, this.size.columns));
    return this.state;
  }

  private redraw(): void {
    this.state = null;
    this.options.changed();
  }

  resize(size: Size): void {
    this.size = size;
    this.opened?.resize(size);
    this.redraw();
  }

  setBackground(background: 'dark' | 'light'): void {
    this.colours = background;
    this.opened?.setBackground(background);
    this.redraw();
  }

  stop(): void {
    this.opened?.session.driver.stop();
    this.session.stop();
  }

  /** Call this when the user has left. After a signal, nobody could be asked about the bookmarks of an opened run. */
  finish(reason: EndReason): void {
    this.opened?.rescueEdits();
    this.endOpened(reason);
  }

  press(key: string): void {
    const { opened, overlay, options } = this;
    const action = findAction(key);
    if (opened !== null && key === 'escape' && !hasSomethingToClose(opened)) this.close(opened);
    else if (opened !== null) opened.press(key, true);
    else if (key === 'ctrl+c') options.quit();
    else if (action === 'suspend') options.suspend?.();
    else if (overlay?.kind === 'what-if') this.pressInMenu(key, overlay);
    else if (overlay?.kind === 'go-to') this.pressInPrompt(key, overlay.text);
    else if (overlay?.kind === 'help') this.pressInHelp(action, overlay.scroll);
    else if (overlay?.kind === 'facts') this.pressInFacts(action);
    else if (action !== null) this.perform(action);
    if (this.opened === null) options.changed();
  }

  private perform(name: ActionName): void {
    const { session, options } = this;
    const { length } = options.experiment.runs;
    const { isPlaying, board } = this.read();
    const action = ACTIONS[name];
    if (action !== undefined) session.act(action);
    else if (name === 'play or pause') session.act({ kind: isPlaying ? 'pause' : 'play' });
    else if (name === 'up' || name === 'down')
      this.selected = (this.selected + (name === 'up' ? length - 1 : 1)) % length;
    else if (name === 'go to') this.overlay = { kind: 'go-to', text: '', isRefused: false };
    else if (name === 'help') this.overlay = { kind: 'help', scroll: 0 };
    else if (name === 'repaint') options.repaint?.();
    else if (name === 'quit') options.quit();
    else if (name === 'enter' && board !== null) this.overlay = { kind: 'facts' };
    else if (name === 'what if' && board !== null) {
      session.act({ kind: 'pause' });
      this.overlay = { kind: 'what-if', hosts: session.listHosts(), cursor: 0, marked: [], wasPlaying: isPlaying };
    }
  }

  private pressInFacts(action: ActionName | null): void {
    if (action === 'up' || action === 'down') this.perform(action);
    else this.overlay = null;
    if (action === 'enter') this.open();
  }

  private open(): void {
    const { session, options, selected, size, colours } = this;
    session.act({ kind: 'pause' });
    session.stop();
    const run = options.experiment.runs[selected];
    const injections = session.runs.injections.filter(({ timeUs }) => timeUs <= run.limitUs);
    this.opened = new Controls({
      ...options,
      ...run,
      size,
      colours,
      speed: REAL_TIME,
      playing: false,
      isOneOfSeveral: true,
      warns: true,
    });
    if (injections.length > 0) this.opened.inherit(injections);
    this.opened.session.act({ kind: 'goTo', timeUs: session.runs.timeOf(session.step) });
    this.opened.session.driver.redraw();
  }

  /** All runs go to the time that the opened one has reached. */
  private close(opened: Controls): void {
    if (!opened.mayLeave('escape')) return;
    const { session } = this;
    const { player } = opened.session;
    const timeUs = player.isSeeking ? session.runs.timeOf(session.step) : player.simulation.nowUs;
    this.endOpened('stopped');
    session.act({ kind: 'goTo', timeUs });
  }

  private endOpened(reason: EndReason): void {
    const session = this.opened?.session;
    if (session?.recordings?.isRecording) this.recorded.push(session.finish(reason));
    session?.driver.stop();
    this.opened = null;
  }

  private pressInHelp(action: ActionName | null, scroll: number): void {
    const page = this.size.rows - 4;
    const moves: Partial<Record<ActionName, number>> = { up: -1, down: 1, 'page up': -page, 'page down': page };
    const move = action === null ? undefined : moves[action];
    const last = countHiddenHelp(this.size);
    if (move !== undefined) this.overlay = { kind: 'help', scroll: Math.max(0, Math.min(last, scroll + move)) };
    else if (action === 'close' || action === 'help' || action === 'quit') this.overlay = null;
  }

  private pressInMenu(key: string, menu: Overlay & { readonly kind: 'what-if' }): void {
    const { cursor, marked, wasPlaying } = menu;
    const hosts = menu.hosts.map(({ host }) => host);
    const action = findAction(key);
    if (key === 'escape' || (Object.hasOwn(FAULT_KEYS, key) && hosts.length > 0)) {
      this.overlay = null;
      const chosen = marked.length > 0 ? marked : [hosts[cursor]];
      if (key !== 'escape')
        this.session.act({ kind: 'whatIf', fault: FAULT_KEYS[key], hosts: chosen, plays: wasPlaying });
      else if (wasPlaying) this.session.act({ kind: 'play' });
    } else if (action === 'up' || action === 'down') {
      this.overlay = { ...menu, cursor: (cursor + (action === 'up' ? hosts.length - 1 : 1)) % hosts.length || 0 };
    } else if (action === 'mark') {
      const isMarked = (host: string) => marked.includes(host) !== (host === hosts[cursor]);
      this.overlay = {
        ...menu,
        marked: hosts.filter(isMarked),
        cursor: Math.max(0, Math.min(cursor + 1, hosts.length - 1)),
      };
    }
  }

  private pressInPrompt(key: string, text: string): void {
    if (key === 'escape') this.overlay = null;
    else if (key === 'enter') {
      const timeUs = parseDuration(text) ?? parseClock(text);
      this.overlay = timeUs === null ? { kind: 'go-to', text, isRefused: true } : null;
      if (timeUs !== null) this.session.act({ kind: 'goTo', timeUs });
    } else if (key === 'backspace') this.overlay = { kind: 'go-to', text: text.slice(0, -1), isRefused: false };
    else if (key.length === 1) this.overlay = { kind: 'go-to', text: text + key, isRefused: false };
  }
}
