/** Compares the names of releases, such as `0.2.0`. */
import packageJson from '../../package.json' with { type: 'json' };

export const THIS_RELEASE: string = packageJson.version;

/** Whether a release comes before another one, by default before this one. */
export function isEarlier(release: string, other = THIS_RELEASE): boolean {
  const [parts, others] = [release, other].map((text) => text.split('.').map((part) => Number.parseInt(part, 10)));
  const index = others.findIndex((part, i) => part !== (parts[i] ?? 0));
  return index >= 0 && (parts[index] ?? 0) < others[index];
}
