/** Finds the URLs of runs in any text: a note, an email, a browser's shortcut, a form's export. */
import { Inflate } from 'fflate';
import { formatNumber } from '../../../sim/base/format.ts';
import { MAX_RECORDING_BYTES, mebibytes } from '../../../sim/recording/size.ts';

const MAX_LINKS = 1_000;

/**
 * The fragment that `extensions/web/browser/link.ts` writes. Mail clients wrap it, and quote it with `>`. So a match
 * may include the start of the next line, which does no harm after the end of the compressed data.
 */
const LINK = /run\.html[^#\s]{0,200}?(?:#|%23)(?=([\w-]+(?:=?\n[> ]*[\w-]+)*))/g;

/** A run as `player/run-data.ts` describes it, or why the link has none. */
export type LinkContent = { readonly run: unknown } | { readonly problem: string };

/** The fragments of the different links in a text. @throws Error if there are too many. */
export function findLinks(text: string): readonly string[] {
  const found: string[] = [];
  for (const [, wrapped] of text.matchAll(LINK)) {
    const fragment = wrapped.replace(/[^\w-]/g, '');
    // HTML and Markdown have a link twice, and its visible text may be shortened.
    const same = found.findIndex((other) => other.startsWith(fragment) || fragment.startsWith(other));
    if (same < 0) found.push(fragment);
    else if (fragment.length > found[same].length) found[same] = fragment;
    if (found.length > MAX_LINKS) throw new Error(`it has more than ${formatNumber(MAX_LINKS)} links`);
  }
  return found;
}

export function decodeLink(fragment: string): LinkContent {
  try {
    const json = inflateText(decodeBase64Url(fragment));
    if (json === null) return { problem: `the link expands to more than ${mebibytes(MAX_RECORDING_BYTES)}` };
    return { run: JSON.parse(json) };
  } catch {
    return { problem: 'the link is not complete' };
  }
}

function decodeBase64Url(text: string): Uint8Array {
  // A single character after the last group of four is not a byte.
  const whole = text.length % 4 === 1 ? text.slice(0, -1) : text;
  return Uint8Array.from(atob(whole.replaceAll('-', '+').replaceAll('_', '/')), (byte) => byte.charCodeAt(0));
}

/** A piece of this size inflates to at most 4 MiB. */
const PIECE_BYTES = 4_096;

/** Null if it is too long: a short link can inflate to gigabytes. */
function inflateText(packed: Uint8Array): string | null {
  const decoder = new TextDecoder();
  let text = '';
  const stream = new Inflate((bytes) => {
    text += decoder.decode(bytes, { stream: true });
  });
  for (let at = 0; at < packed.length; at += PIECE_BYTES) {
    stream.push(packed.subarray(at, at + PIECE_BYTES));
    if (text.length > MAX_RECORDING_BYTES) return null;
  }
  return text;
}
