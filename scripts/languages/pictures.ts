/** Goes through a lesson, and finds the words in and around its picture for which a catalogue has no key in `run`. */
import { parse } from 'yaml';
import { ENGLISH, setLanguage, tRun } from '../../extensions/web/browser/language/t.ts';
import { translateState } from '../../extensions/web/browser/language/translate-state.ts';
import { type PageState, toPageState } from '../../extensions/web/browser/worker/page-state.ts';
import { PLACEHOLDER, type TranslationFile } from '../../extensions/web/translations/translation-file.ts';
import { createLesson } from '../../player/lesson/lesson.ts';
import { Session } from '../../player/session/session.ts';
import { plainText } from '../../player/wording/rich-text.ts';
import { systems } from '../../protocols/registry.ts';
import { leavesOf } from '../../sim/base/collections.ts';
import { readRecording } from '../../sim/recording/read.ts';
import { formatProblems, loadScenario } from '../../sim/scenario/load.ts';

export function leftInPictures(recording: string, { run, verdicts }: TranslationFile): readonly string[] {
  const { frames, config } = playRun(recording);
  // Names of processes, files and areas stand in the scenario, or in the defaults of its config.
  const { title: _, expect: __, ...scenario } = parse(parse(recording).scenario);
  const texts = [
    ...leavesOf([scenario, config]).map(String),
    ...frames.flatMap(({ peers }) => peers.map(({ name }) => name)),
  ];
  const names = new Set(texts.flatMap(wordsIn));
  // This catalogue keeps only the values of a sentence. So what still has words is not translated.
  const blank = (section: TranslationFile['run']) =>
    Object.fromEntries(
      Object.keys(section)
        .filter((key) => section[key] !== '')
        .map((key) => [key, `… ${key.match(PLACEHOLDER)?.join(' ') ?? ''}`]),
    );
  setLanguage('und', { page: {}, titles: {}, lessons: {}, run: blank(run), verdicts: blank(verdicts) });
  const left = frames.flatMap((frame) => {
    const english = shownIn(frame, (text) => text);
    const hasEnglish = (text: string) => wordsIn(text).some((word) => !names.has(word));
    return shownIn(translateState(frame), tRun).flatMap((text, index) => (hasEnglish(text) ? english[index] : []));
  });
  setLanguage(ENGLISH, null);
  return [...new Set(left)];
}

/** A word with a digit, a dot or a slash in it is a name. */
const wordsIn = (text: string) => (text.match(/[\w./-]*\w/g) ?? []).filter((word) => /^[a-z-]+$/i.test(word));

function shownIn(page: PageState, say: typeof tRun): readonly string[] {
  const { scene, peers, lesson, figure } = page;
  const panes = figure?.panes ?? [];
  const { marks, links = [], arrows, facts = [], axis = [], card = [] } = scene;
  return [
    plainText(scene.now),
    ...panes.flatMap(({ sequence }) => sequence?.rows.map(({ text }) => say(text)) ?? []),
    ...(figure?.kind === 'comparison' ? panes.map(({ verdict }) => say(verdict?.name ?? '')) : []),
    ...marks.flatMap(({ label, word, note = '', lines = [] }) => [label, say(word), note, ...lines.map(plainText)]),
    ...links.map(({ word = '' }) => say(word)),
    // Arrows on a ring have only numbers.
    ...(scene.form === 'ring' ? [] : arrows.flatMap(({ words }) => words)),
    ...facts.map(plainText),
    ...axis.map(({ label }) => label),
    ...(lesson?.inspects === true ? card.flatMap(([name, words]) => [name, plainText(words)]) : []),
    ...peers.flatMap(({ role, status }) => [say(role), say(status)]),
  ];
}

/** What the page gets at each stop, and the config of the run. */
export function playRun(text: string): { frames: readonly PageState[]; config: unknown } {
  const recording = readRecording(new TextEncoder().encode(text), 'lesson');
  const { scenario: source, seed, overrides } = recording;
  const options = { file: source.file, systems, overrides, stored: true, ...(seed === null ? {} : { seed }) };
  const loaded = loadScenario(source.text, options);
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems, source.text));
  const lesson = createLesson(recording, loaded.scenario.title, loaded.plan.system);
  const never = () => () => {};
  const session = new Session({
    plan: loaded.plan,
    scenario: loaded.scenario,
    edits: { overrides, seed: seed ?? undefined },
    clock: { now: () => 0, after: never, soon: never },
    speed: { kind: 'time', factor: 1 },
    playing: false,
    recordings: {
      origin: recording,
      open: () => null,
      exists: () => false,
      record: null,
      replay: { file: source.file, recording, lesson },
    },
    fail(error) {
      throw error;
    },
  });
  const frames = lesson.stops.map((_, stop) => {
    session.act({ kind: 'lesson', step: { kind: 'goTo', stop } });
    while (session.player.isSeeking || session.driver.pace.playing) session.driver.elapse(100, () => false);
    session.driver.redraw();
    return toPageState(session.getSnapshot(), '');
  });
  return { frames, config: loaded.plan.config };
}
