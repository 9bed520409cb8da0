/**
 * Plays a session that is written down in a transcript, with the steps of its user:
 *
 *     > step, events: -1     an action of the session, with its fields
 *     > choose c             a choice of the menu "What if …?"
 *     > choose m 41          the same, with that message selected
 *     > mark 0 2             marks peers for a partition
 *     > wait 500             milliseconds on the user's clock
 *     > cost 2               from now on, each look at the clock takes that long
 *     > show peers figures   parts of the moment that the screen shows
 *     > file saved.yaml      what was written there
 *     > refuse no space      no file can be written from now on; without a reason they can again
 *     > finish               ends the session
 *     > replay a.recording   plays that recording in a new session; `lesson` plays it as a lesson.
 *                            A seed after the name makes the run differ from it.
 *
 * After each step come the lines of the screen that it changed.
 */
import { parse } from 'yaml';
import { parseSpeed } from '../../session/playback/speed.ts';
import { Session } from '../../session/session.ts';
import { whatIfChoices } from '../../session/view/what-if-menu.ts';
import { createLesson } from '../../sim/lesson/lesson.ts';
import { inLine } from '../support/lines-of.ts';
import { loadText } from '../support/load-text.ts';
import { TestClock } from '../support/ui/clock.ts';
import { diskWith, type TestDisk } from '../support/ui/memory-disk.ts';
import { partLines, screenLines } from './screen-text.ts';

export function transcriptOf(scenario: string): (step: string) => readonly string[] {
  const player = new TranscriptPlayer(scenario);
  return (step) => player.step(step);
}

class TranscriptPlayer {
  private readonly text: string;
  private readonly clock = new TestClock();
  private readonly disk: TestDisk;
  private session: Session;
  private shown: readonly string[] = [];
  private marked: readonly number[] = [];

  constructor(scenario: string) {
    this.text = scenario;
    this.disk = diskWith({ scenario: loadText(scenario).scenario });
    this.session = this.open(this.disk);
  }

  step(command: string): readonly string[] {
    const [word, ...rest] = command.split(' ');
    const argument = rest.join(' ');
    switch (word) {
      case 'show':
        return rest.flatMap((part) => partLines(this.session.getSnapshot(), part));
      case 'file':
        return (this.disk.files.get(argument) ?? 'There is no such file.').trimEnd().split('\n');
      case 'refuse':
        this.disk.refuse(argument === '' ? null : argument);
        return [];
      case 'finish':
        return this.finish();
      case 'wait':
        this.clock.pass(Number(argument));
        return this.changes();
      case 'cost':
        this.clock.costMs = Number(argument);
        return [];
      case 'mark':
        this.marked = rest.map(Number);
        return [];
      case 'choose':
        return [this.choose(rest[0], rest[1] === undefined ? null : Number(rest[1])), ...this.changes()];
      case 'replay':
      case 'lesson':
        this.replay(rest[0], word === 'lesson', rest[1]);
        return this.changes();
    }
    const { speed, ...fields } = parse(`{ kind: ${command} }`);
    const refusal = this.session.act(
      speed === undefined ? fields : { ...fields, speed: parseSpeed(String(speed)) ?? { kind: 'max' } },
    );
    this.clock.pass(100);
    return [...(refusal === null ? [] : [`refused: ${inLine(refusal)}`]), ...this.changes()];
  }

  private open(recordings: TestDisk, seed?: string): Session {
    const { plan, scenario } = loadText(this.text, seed === undefined ? {} : { seed });
    const { files } = this.disk;
    return new Session({
      plan,
      scenario,
      edits: { overrides: [], seed },
      clock: this.clock,
      speed: { kind: 'time', factor: 1 },
      playing: false,
      recordings,
      save(path, content, mayReplace) {
        if (files.has(path) && !mayReplace) return false;
        files.set(path, content);
        return true;
      },
      fail(error) {
        throw error;
      },
    });
  }

  private replay(file: string, isLesson: boolean, seed?: string): void {
    const recording = this.disk.read(file);
    const { scenario } = loadText(this.text);
    const lesson = isLesson ? createLesson(recording, scenario.title) : null;
    this.session = this.open(diskWith({ scenario, replay: { file, recording, lesson } }), seed);
    this.shown = [];
    this.clock.pass(100);
  }

  private finish(): readonly string[] {
    const { simulation, made, problem } = this.session.finish('stopped');
    return [
      `event ${simulation.events} at ${simulation.nowUs / 1e6} s`,
      made === null ? 'no recording' : `${made.path} has ${made.timeline}, ${inLine(made.recording.ended)}`,
      ...(problem === null ? [] : [String(problem)]),
    ];
  }

  private choose(key: string, message: number | null): string {
    const { view, selected } = this.session.getSnapshot();
    const choice = whatIfChoices({ selected, marked: this.marked, message }, view).find((each) => each.key === key);
    if (choice === undefined) return 'There is no such choice.';
    const { text, obstacle, does } = choice;
    if (obstacle !== null || typeof does === 'string') return `${text}: ${obstacle ?? does}`;
    this.session.act({ kind: 'whatIf', action: does });
    this.clock.pass(100);
    return text;
  }

  /** The lines of the screen that were not there before. */
  private changes(): readonly string[] {
    const before = this.shown;
    this.shown = screenLines(this.session.getSnapshot());
    return this.shown.filter((line) => !before.includes(line));
  }
}
