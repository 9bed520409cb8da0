/** The famous bugs on the site, in the order of their README, and the runs that introduce Raft. */
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { FAMOUS } from '../../../loader/famous.ts';
import { createLesson } from '../../../player/lesson/lesson.ts';
import type { RunData } from '../../../player/recording/run-data.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import type { GalleryEntry } from '../browser/site/contents.ts';
import { runData } from '../page/html.ts';

/** A folder of the gallery that has a page. */
export interface FamousRun {
  readonly name: string;
  readonly title: string;
  /** The first paragraph of its README, as plain text. */
  readonly about: string;
  readonly lesson: RunData;
  /** Null for a scenario to play with. */
  readonly lessonId: string | null;
}

const RAFT_LESSONS = ['raft-leader-election', 'raft-log-replication'];

export function famousBugs(): readonly FamousRun[] {
  const rows = readFileSync(join(FAMOUS, 'README.md'), 'utf8').matchAll(/^\| \[.+?\]\(([\w-]+)\/README\.md\)/gm);
  return [...rows].map(([, name]) => loadLesson(name));
}

/** Raft to play with, then its lessons. */
export function raftBasics(): readonly FamousRun[] {
  const text = readFileSync(join(FAMOUS, 'raft/raft.yaml'), 'utf8');
  const play = {
    name: 'raft',
    title: 'Play with Raft',
    about: 'Five servers are running. Write a value, crash the leader, partition the network, and step back.',
    lesson: runData({ file: 'raft.yaml', text }, {}),
    lessonId: null,
  };
  return [play, ...RAFT_LESSONS.map(loadLesson)];
}

function loadLesson(name: string): FamousRun {
  const [heading, about] = readFileSync(join(FAMOUS, name, 'README.md'), 'utf8').split(/\r?\n\r?\n/);
  const file = join(FAMOUS, name, `${name}.recording`);
  const bytes = readFileSync(file);
  const recording = readRecording(bytes, basename(file));
  const { scenario, seed, overrides } = recording;
  return {
    name,
    title: heading.replace('# ', ''),
    about: stripMarkdown(about),
    lesson: runData(scenario, { seed, overrides, recording: bytes.toString() }),
    lessonId: createLesson(recording, '').id,
  };
}

const stripMarkdown = (text: string) =>
  text
    .replace(/\[(.*?)\]\(.*?\)/gs, '$1')
    .replace(/[*`]/g, '')
    .replace(/\s+/g, ' ');

export const famousPath = (name: string) => `famous/${name}.html`;

export function toGalleryEntry({ name, title, about, lessonId }: FamousRun): GalleryEntry {
  const background = `docs/examples/famous/${name}/README.html`;
  return { title, about, address: famousPath(name), background, lesson: lessonId };
}
