import { describe, expect, it } from 'vitest';
import { collectCues } from '../../../player/recording/cues.ts';
import { type Bookmark, bookmarksOn } from '../../../player/timeline/bookmarks.ts';
import { type Injection, TRUNK } from '../../../player/timeline/timeline.ts';
import type { Cue } from '../../../sim/recording/recorder.ts';
import { crashOf } from '../open.ts';

describe('cues', () => {
  const crash = (afterEvent: number, atUs?: number): Injection => {
    return { afterEvent, action: crashOf('x'), label: `crash after ${afterEvent}`, entry: {}, ...(atUs && { atUs }) };
  };
  const bookmark = (event: number, injections: number, timeUs: number): Bookmark => {
    const label = `${event}+${injections}`;
    return { kind: 'bookmark', event, injections, timeUs, label, text: { title: label } };
  };
  const told = (cues: readonly Cue[]) =>
    cues.map((cue) => `${'inject' in cue ? cue.label : cue.remark.title} at ${cue.us}`);

  it('are in the order of the run, up to what was seen', () => {
    const line = { ...TRUNK, injections: [crash(5), crash(8, 85), crash(9)] };
    const bookmarks = [
      bookmark(4, 0, 41),
      bookmark(5, 0, 51),
      bookmark(5, 1, 52),
      bookmark(8, 1, 81),
      bookmark(9, 2, 91),
    ];
    expect(told(collectCues(line, bookmarks, { event: 9, injections: 2 }))).toEqual([
      '4+0 at 41',
      '5+0 at 0',
      'crash after 5 at 0',
      '5+1 at 52',
      '8+1 at 81',
      'crash after 8 at 85',
      '9+2 at 0',
    ]);
    expect(told(collectCues(line, [], { event: 5, injections: 1 }))).toEqual(['crash after 5 at 0']);
  });

  it('have the bookmarks from before the line branched off', () => {
    const branch = { ...TRUNK, id: 1, injections: [crash(5)] };
    const placed = [bookmark(6, 0, 60), bookmark(5, 0, 52), bookmark(5, 0, 51)].map((marker) => ({
      timeline: TRUNK,
      marker,
    }));
    expect(bookmarksOn(branch, placed).map(({ timeUs }) => timeUs)).toEqual([51, 52]);
  });
});
