import { capitalize } from '../../../sim/base/format.ts';

/** Times as people read them: `1:43.6`. */
export function formatClock(us: number, decimals = 1): string {
  // Rounded first, or 59.96 s would be 0:60.0.
  const seconds = Number((us / 1e6).toFixed(decimals));
  const minutes = Math.floor(seconds / 60);
  const rest = (seconds - minutes * 60).toFixed(decimals).padStart(decimals === 0 ? 2 : 3 + decimals, '0');
  return minutes < 60
    ? `${minutes}:${rest}`
    : `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}:${rest}`;
}

/** The name of a system as a heading: `Chord`. One such as `dns-plans` stays as it is written. */
export function formatSystem(name: string): string {
  return /^\p{L}+$/u.test(name) ? capitalize(name) : name;
}

/** A file name for the current position, without an extension: `chord-ring-1204`. */
export function fileName({ about, events }: { readonly about: { readonly file: string }; readonly events: number }) {
  return `${about.file.replace(/^.*[\\/]/, '').replace(/\.\w+$/, '')}-${events}`;
}
