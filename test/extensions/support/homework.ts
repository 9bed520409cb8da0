/** Submissions with runs of a few dozen events, and the forms in which students send them. */

import { deflateRawSync } from 'node:zlib';
import { zipSync } from 'fflate';
import type { InputFile } from '../../../extensions/grading/homework/files.ts';
import { renderHtmlFile, runData } from '../../../extensions/web/page/html.ts';
import { NO_PROGRESS, type StudentProgress } from '../../../sim/recording/lesson/progress.ts';
import type { Recording } from '../../../sim/recording/recording.ts';
import { submissionText, toBytes } from '../../support/sim/drafts.ts';

export type Contents = Readonly<Record<string, string | Uint8Array>>;

export const workText = (of: Recording, name: string, work: Partial<StudentProgress>, notes = '') =>
  submissionText(of, name, { work: { ...NO_PROGRESS, ...work }, notes });

const runWith = (recording: string | null) => runData({ file: 'a.yaml', text: '' }, { recording });

export const linkTo = (recording: string | null) =>
  `https://course.example/run.html#${deflateRawSync(JSON.stringify(runWith(recording))).toString('base64url')}`;

/** The head and the run of a real HTML file, without the simulator. */
export const htmlWith = (recording: string | null) =>
  renderHtmlFile('A run', runWith(recording), { page: '', engine: '', style: '' });

export const zipOf = (files: Contents) =>
  zipSync(Object.fromEntries(Object.entries(files).map(([name, content]) => [name, toBytes(content)])));

export const inputFiles = (files: Contents): readonly InputFile[] =>
  Object.entries(files).map(([name, content]) => ({
    name,
    size: toBytes(content).length,
    read: () => toBytes(content),
  }));

/** Each gives the files of one student, whose names begin with `id`. */
export const FORMS: Readonly<Record<string, (id: string, recording: string) => Contents>> = {
  'a recording': (id, text) => ({ [`${id}.recording`]: text }),
  'a recording with a second extension': (id, text) => ({ [`${id}.recording.txt`]: text }),
  'a recording without an extension': (id, text) => ({ [id]: text }),
  'a recording that Notepad saved': (id, text) => ({
    [`${id}.REC`]: Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le'),
  }),
  'a recording in an email': (id, text) => ({ [`${id}.eml`]: `Subject: Homework\n\n${text}\nBye\n` }),
  'an HTML file': (id, text) => ({ [`${id}.HTML`]: htmlWith(text) }),
  'an HTML file that a browser saved': (id, text) => ({
    [`${id}.htm`]: htmlWith(text).replace('<!doctype html>', '<!DOCTYPE html>\n<!-- saved from url=(0004)here -->'),
  }),
  'a link': (id, text) => ({ [`${id}.txt`]: `See ${linkTo(text)}.\nBye` }),
  'a link that was wrapped and quoted': (id, text) => ({
    [`${id}.md`]: `> ${linkTo(text).replace(/.{70}/g, '$&\r\n> ')}\r\nBye`,
  }),
  'a shortcut': (id, text) => ({
    [`${id}.url`]: `[InternetShortcut]\nURL=${linkTo(text).replace('#', '?lang=es#')}\n`,
  }),
  'a folder of Moodle': (id, text) => ({
    [`${id} Pérez_17_assignsubmission_file/work.recording`]: text,
    [`${id} Pérez_17_assignsubmission_file/.DS_Store`]: '\0',
  }),
  "Moodle's online text": (id, text) => ({
    [`${id}_17_assignsubmission_onlinetext/onlinetext.html`]: `<!DOCTYPE html><a href="${linkTo(text)}">${linkTo(text).slice(0, 60)}…</a>`,
  }),
  'a zip file of macOS': (id, text) => ({
    [`${id}.zip`]: zipOf({ 'work/a.recording': text, '__MACOSX/work/._a.recording': '\0', '._work': '\0' }),
  }),
  'a zip file in a zip file': (id, text) => ({ [`${id}.ZIP`]: zipOf({ inner: zipOf({ 'a.html': htmlWith(text) }) }) }),
};
