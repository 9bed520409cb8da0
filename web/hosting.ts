/** Where this page stands: alone in one file, or on a site with an editor and other runs. */

const { site, version } = document.documentElement.dataset;

/** The way to the first folder of the site; undefined for a file that stands alone. */
export { site, version };

/** `?embed`: a small view, for a frame in a course page. */
export const isEmbedded = new URLSearchParams(location.search).has('embed');

/** An address on the site, complete, so that it can be passed on. */
export function siteUrl(path: string): string {
  return new URL((site ?? './') + path, location.href.replace(/[?#].*$/, '')).href;
}
