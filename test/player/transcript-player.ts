/**
 * Plays a session that is written down in a transcript, with the steps of its user:
 *
 *     > step, events: -1     an action of the session, with its fields
 *     > choose c             a choice of the menu "What if …?"
 *     > wait 500             milliseconds on the user's clock
 *     > show peers counts    parts of the view model
 *     > file saved.yaml      what was written there
 *     > refuse no space      no file can be written from now on; without a reason they can again
 *     > finish               ends the session
 *     > replay a.recording   plays that recording in a new session
 *
 * After each step come the lines of the screen that it changed.
 */
import { parse } from 'yaml';
import { parseSpeed } from '../../player/pacing/speed.ts';
import { Session } from '../../player/session/session.ts';
import { whatIfChoices } from '../../player/view-model/what-if-menu.ts';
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
      case 'choose':
        return [this.choose(argument), ...this.changes()];
      case 'replay':
        this.replay(argument);
        return this.changes();
    }
    const { speed, ...fields } = parse(`{ kind: ${command} }`);
    const refusal = this.session.act(
      speed === undefined ? fields : { ...fields, speed: parseSpeed(String(speed)) ?? { kind: 'max' } },
    );
    this.clock.pass(100);
    return [...(refusal === null ? [] : [`refused: ${inLine(refusal)}`]), ...this.changes()];
  }

  private open(recordings: TestDisk): Session {
    const { plan, scenario } = loadText(this.text);
    const { files } = this.disk;
    return new Session({
      plan,
      scenario,
      edits: { overrides: [], seed: undefined },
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

  private replay(file: string): void {
    const recording = this.disk.read(file);
    const { scenario } = loadText(this.text);
    this.session = this.open(diskWith({ scenario, replay: { file, recording, lesson: null } }));
    this.shown = [];
    this.clock.pass(100);
  }

  private finish(): readonly string[] {
    const { simulation, recorded, recordingError } = this.session.finish('stopped');
    return [
      `event ${simulation.events} at ${simulation.nowUs / 1e6} s`,
      recorded === null
        ? 'no recording'
        : `${recorded.path} has ${recorded.timeline}, up to event ${recorded.recording.ended.event}`,
      ...(recordingError === null ? [] : [String(recordingError)]),
    ];
  }

  private choose(key: string): string {
    const { view, selected } = this.session.getSnapshot();
    const choice = whatIfChoices({ selected, marked: [], message: null }, view).find((each) => each.key === key);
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
