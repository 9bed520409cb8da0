/** What a teacher types is what the class sees. */
import { expect } from 'vitest';
import { readDraft, recordDraft } from '../../../loader/draft.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import { bookmarksOf, type Recording } from '../../../sim/recording/recording.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { pastedKeys } from '../../../tui/keys/names.ts';
import { loadText } from '../../support/load-text.ts';
import { runs } from '../../support/long.ts';
import { fc, test } from '../../support/property.ts';
import { systems } from '../../support/systems/greeters.ts';
import { diskWith, playing, teaching } from '../../support/ui/memory-disk.ts';
import { openScenario } from '../../support/ui/open-scenario.ts';

const SCENARIO = 'system: greeters\nnodes: 2\nduration: 1s\nexpect: { all are up: always }\n';
const loaded = loadText(SCENARIO, { systems });

const PRINTABLE = [...Array.from({ length: 94 }, (_, index) => String.fromCharCode(33 + index)), ...'éñα≤¶¦北🙂'];
const SIGNS = [...'#:*`[]\'"\\|{}&!'];

/** Any word. Only its stars, backticks and brackets follow a letter, where they open no markup, and its bars stand inside it. */
const plainWord = fc
  .array(fc.oneof(fc.constantFrom(...PRINTABLE), fc.constantFrom(...SIGNS)), { minLength: 1, maxLength: 5 })
  .map((characters) =>
    characters
      .join('')
      .replace(/[*`[]+/g, (signs) => signs.replace(/./g, 'x$&'))
      .replaceAll('|', 'a|b'),
  );

/** As it is written, and as it is shown. */
const word = fc.oneof(
  { weight: 4, arbitrary: plainWord.map((text) => [text, text]) },
  fc.constantFrom('#1', '2**(i-1)', '2**m', '(a+b)*c', '*', 'null', '1.10').map((text) => [text, text]),
  fc.constantFrom(['**bold**', 'bold'], ['*two words*,', 'two words,'], ['`a * b`', 'a * b']),
);
const text = fc
  .array(word, { minLength: 1, maxLength: 5 })
  .map((words) => [0, 1].map((form) => words.map((each) => each[form]).join(' ')));

function type(title: string, note: string): Recording {
  const disk = diskWith({ scenario: loaded.scenario });
  const { press, session } = openScenario(loaded, { recordings: disk });
  press('b', ...pastedKeys(`${title} | ${note}`), 'enter', 'R', 'a', 'enter');
  session.finish('stopped');
  return disk.read('a');
}

function quote(title: string, note: string): Recording {
  const [a, b] = [title, note].map((each) => `'${each.replaceAll("'", "''")}'`);
  const draft = `peerscope-recording: 1\nlecture: {}\nmoments:\n  - bookmark: ${a}\n    note: ${b}\nscenario: ${JSON.stringify(SCENARIO)}`;
  const context = { env: {}, warn: (line: string) => expect.unreachable(line) };
  const recording = recordDraft(readDraft('a', new TextEncoder().encode(draft), context), systems, context);
  return readRecording(new TextEncoder().encode(recordingText(recording)), 'a');
}

test.prop([text, text, fc.constantFrom(type, quote)], { numRuns: runs(90) })(
  'a note that is typed, or quoted in a draft, is saved and shown as written, apart from its markup',
  ([words], [note, shown], save) => {
    // A bar in the title would begin the note.
    const title = words.replaceAll('|', '/');
    const recording = save(title, note);
    expect(bookmarksOf(recording)).toMatchObject([{ title, note, ask: null }]);
    const size = { columns: 220, rows: 24 };
    const { screen } = openScenario(loaded, { size, recordings: playing(recording, loaded.scenario) });
    expect(screen()).toContain(`⚑ ${title}  ${shown} `);
  },
);

const CODE = ['i  start', '10     9', '', 'if x in (n, successor):', '    successor = x', 'notify(n)'];

test.each([
  ['lecture', playing],
  ['lesson', teaching],
])('the note of a %s keeps its lines and columns', (_, open) => {
  const note = JSON.stringify(CODE.join('\n'));
  const draft = `peerscope-recording: 1\nlecture: {}\nmoments:\n  - { bookmark: Code, note: ${note} }\nscenario: ${JSON.stringify(SCENARIO)}`;
  const context = { env: {}, warn: () => {} };
  const recording = recordDraft(readDraft('a', new TextEncoder().encode(draft), context), systems, context);
  const rows = openScenario(loaded, { recordings: open(recording, loaded.scenario) })
    .screen()
    .split('\n');
  const top = rows.findIndex((row) => row.includes(CODE[0]));
  const left = rows[top].indexOf(CODE[0]);
  expect(rows.slice(top, top + CODE.length).map((row) => row.slice(left, left + 30).trimEnd())).toEqual(CODE);
});
