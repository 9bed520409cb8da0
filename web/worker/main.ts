/**
 * The worker of the page: it runs the simulation, so that the picture stays smooth. It gets the
 * user's actions, and sends a state for each frame. A second worker runs ahead and sends the outline
 * of the whole run for the timeline.
 */
import packageJson from '../../package.json' with { type: 'json' };
import { systems } from '../../protocols/registry.ts';
import type { SessionAction } from '../../session/action.ts';
import type { Clock } from '../../session/clock.ts';
import { isWrong } from '../../session/playback/event-markers.ts';
import { Player } from '../../session/playback/player.ts';
import type { ReplayedFile } from '../../session/recording/recording-session.ts';
import { Session } from '../../session/session.ts';
import { Texts } from '../../session/view/texts.ts';
import { collectGauges, type Gauge } from '../../session/view/view-model.ts';
import type { Plan } from '../../sim/index.ts';
import { createLesson } from '../../sim/lesson/lesson.ts';
import { parseProgress } from '../../sim/lesson/progress.ts';
import { openingProgress } from '../../sim/lesson/submission.ts';
import { readRecording } from '../../sim/recording/read.ts';
import type { RecordingOrigin, SubmissionDetails } from '../../sim/recording/recording.ts';
import { recordingText } from '../../sim/recording/write.ts';
import { csvText } from '../../sim/report/csv.ts';
import { formatProblems, loadScenario, type Scenario } from '../../sim/scenario/load.ts';
import { pinVersion } from '../../sim/scenario/version.ts';
import { fileName } from '../format.ts';
import { draftRunData } from '../lesson/author/run.ts';
import type { RunData } from '../run-data.ts';
import { type AuthorRequest, answerAuthor } from './author.ts';
import { type Answers, assist, type Question } from './editor/service.ts';
import { type MarkerView, type PageState, toMarkerView, toOperationView, toPageState } from './page-state.ts';
import { type Playable, type PreviewRequest, startPreview } from './preview.ts';
import { createSubmission, type SubmissionView, toSubmissionView } from './submission.ts';

export type Request =
  | PreviewRequest
  | AuthorRequest
  /** `kept` is the reader's work on lessons, from the device. */
  | { readonly kind: 'open'; readonly run: RunData; readonly kept: unknown }
  | { readonly kind: 'outline'; readonly run: RunData }
  | { readonly kind: 'act'; readonly action: SessionAction }
  /** Chooses the events of the log and of the diagram. */
  | { readonly kind: 'filter'; readonly text: string }
  | { readonly kind: 'save'; readonly what: 'recording' | 'answers' }
  | { readonly kind: 'handIn'; readonly cover: SubmissionDetails }
  /** The editor asks about a scenario. */
  | { readonly kind: 'assist'; readonly question: Question };

export type Answer =
  /** The first answer: the scenario, which may come from a recording. */
  | {
      readonly kind: 'opened';
      readonly scenario: RunData['scenario'];
      readonly playable: Playable | null;
      readonly sheet: SubmissionView | null;
    }
  | { readonly kind: 'state'; readonly state: PageState }
  | { readonly kind: 'outline'; readonly outline: Outline }
  /** A file that the user wants to keep. */
  | { readonly kind: 'file'; readonly name: string; readonly text: string }
  | { readonly kind: 'assisted'; readonly answer: Answers[Question['kind']] }
  /** The scenario is wrong, or the engine has a defect. */
  | { readonly kind: 'failed'; readonly text: string };

/** What happens in the whole run, or as far as it was executed. */
export interface Outline {
  readonly markers: readonly MarkerView[];
  /** Wrong answers and broken properties. */
  readonly wrong: readonly MarkerView[];
  readonly gauges: readonly Gauge[];
  readonly reachedUs: number;
  readonly fingerprint: string;
  readonly isComplete: boolean;
}

/** Browsers have no `setImmediate`, and `setTimeout` waits at least 4 ms. */
const channel = new MessageChannel();
const waiting = new Map<number, () => void>();
let turns = 0;
channel.port1.onmessage = ({ data }: MessageEvent<number>) => {
  const call = waiting.get(data);
  waiting.delete(data);
  call?.();
};

const clock: Clock = {
  now: () => performance.now(),
  after(ms, call) {
    const timer = setTimeout(call, ms);
    return () => clearTimeout(timer);
  },
  soon(call) {
    const turn = turns++;
    waiting.set(turn, call);
    channel.port2.postMessage(turn);
    return () => {
      waiting.delete(turn);
    };
  },
};

const send = (answer: Answer) => postMessage(answer);
const fail = (error: unknown) => send({ kind: 'failed', text: error instanceof Error ? error.message : String(error) });

let session: Session | null = null;
let filter = '';

addEventListener('message', ({ data, ports }: MessageEvent<Request>) => {
  try {
    if (data.kind === 'open') open(data.run, data.kept);
    else if (data.kind === 'outline') outline(data.run);
    else if (data.kind === 'trial') startPreview(data, load, clock);
    else if (data.kind === 'author') helpAuthor(data, ports[0]);
    else if (data.kind === 'act') session?.act(data.action);
    else if (data.kind === 'assist') send({ kind: 'assisted', answer: assist(data.question, systems) });
    else if (data.kind === 'filter') setFilter(data.text);
    else if (data.kind === 'handIn') handIn(data.cover);
    else if (data.what === 'answers') saveAnswers();
    else saveRecording();
  } catch (error) {
    fail(error);
  }
});

interface Opened {
  readonly plan: Plan;
  readonly scenario: Scenario;
  readonly origin: RecordingOrigin;
  readonly replay: ReplayedFile | null;
}

function load({ engine, scenario: source, seed, overrides, recording: text }: RunData): Opened {
  const recording = text === null ? null : readRecording(new TextEncoder().encode(text), source.file);
  const origin = recording ?? pinVersion({ engine, scenario: source, seed, overrides });
  const loaded = loadScenario(origin.scenario.text, {
    file: origin.scenario.file,
    systems,
    overrides: origin.overrides,
    // A link or a recording opens. The editor and the commands have checked the names of new runs.
    stored: true,
    ...(origin.seed === null ? {} : { seed: origin.seed }),
  });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems, origin.scenario.text));
  const { plan, scenario } = loaded;
  const replay =
    recording === null ? null : { file: source.file, recording, lesson: createLesson(recording, scenario.title) };
  return { plan, scenario, origin, replay };
}

function open(run: RunData, kept: unknown): void {
  const { plan, scenario, origin, replay } = load(run);
  const play = replay?.lesson?.stops.length ? undefined : scenario.play;
  const playable = play === undefined ? null : { play, seed: origin.seed, overrides: origin.overrides };
  send({ kind: 'opened', scenario: origin.scenario, playable, sheet: replay && toSubmissionView(replay) });
  const opened = new Session({
    plan,
    scenario,
    edits: { overrides: origin.overrides, seed: origin.seed ?? undefined },
    clock,
    speed: { kind: 'time', factor: 1 },
    playing: false,
    recordings: {
      origin,
      // A page writes no files: the user gets each recording as a download.
      open: () => null,
      exists: () => false,
      record: null,
      replay: replay?.lesson
        ? { ...replay, work: openingProgress(replay.recording, parseProgress(kept, replay.lesson.id)) }
        : replay,
    },
    fail,
  });
  session = opened;
  opened.subscribe(() => send({ kind: 'state', state: toPageState(opened.getSnapshot(), filter) }));
  if (run.event !== null) opened.act({ kind: 'goToEvent', event: run.event });
  else opened.driver.redraw();
}

function helpAuthor(request: AuthorRequest, port: MessagePort): void {
  if (session === null || session.recordings === null) return;
  const { scenario, seed, overrides } = session.recordings.files.origin;
  const engine = packageJson.version;
  const planOf = (origin: RecordingOrigin) => load(draftRunData(origin, null)).plan;
  port.postMessage(answerAuthor(request, { session, origin: { engine, scenario, seed, overrides }, planOf }));
}

function setFilter(text: string): void {
  filter = text;
  session?.driver.redraw();
}

function saveRecording(): void {
  if (session === null || session.recordings === null) return;
  const text = recordingText(session.recordings.recordingSoFar());
  send({ kind: 'file', name: `${fileName(session.getSnapshot().view)}.recording`, text });
}

function handIn(cover: SubmissionDetails): void {
  if (session !== null)
    send({ kind: 'file', name: 'sheet.recording', text: recordingText(createSubmission(session, cover)) });
}

function saveAnswers(): void {
  if (session === null) return;
  const { view } = session.getSnapshot();
  const rows = session.player.log.markers.answers(view.events, Infinity).map((record) => {
    const { at, question, answer, verdict, why, startUs, endUs } = toOperationView(record, view);
    return [startUs / 1e6, endUs / 1e6, at, question, answer, verdict ?? '', why ?? ''];
  });
  const lines = [
    ['asked at (s)', 'answered at (s)', 'asked', 'question', 'answer', 'verdict', 'why'],
    ...rows.reverse(),
  ];
  send({ kind: 'file', name: `${fileName(view)}.csv`, text: csvText(lines) });
}

/** The run is executed in slices: a page may be closed meanwhile. */
const SLICE = 20_000;
/** The timeline of a longer run shows only its beginning. */
const MAX_EVENTS = 3_000_000;

function outline(run: RunData): void {
  const { plan } = load(run);
  const player = new Player(plan);
  const texts = new Texts(plan.system, player.simulation.world);
  player.log.mute(true);
  const next = () => {
    const isOver = player.forward(Infinity, SLICE) < SLICE || player.simulation.events > MAX_EVENTS;
    if (!isOver) {
      setTimeout(next, 0);
      return;
    }
    send({
      kind: 'outline',
      outline: {
        markers: player.log.markers.chapters.map((marker) => toMarkerView(marker, texts)),
        wrong: player.log.markers
          .all()
          .filter(isWrong)
          .map((marker) => toMarkerView(marker, texts)),
        gauges: collectGauges(player.simulation),
        reachedUs: player.simulation.nowUs,
        fingerprint: player.simulation.fingerprint,
        isComplete: player.isAtEnd,
      },
    });
  };
  next();
}
