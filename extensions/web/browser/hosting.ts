/** How the UI is hosted: as a standalone HTML file, or on a site with an editor and other runs. */

const { site, version } = document.documentElement.dataset;

/** `site` is the relative URL of the site's root; undefined for a standalone HTML file. */
export { site, version };

/** `?embed`: a compact view, for an iframe in a course page. */
export const isEmbedded = new URLSearchParams(location.search).has('embed');

/** The absolute URL of a path on the site. */
export function siteUrl(path: string): string {
  return new URL((site ?? './') + path, location.href.replace(/[?#].*$/, '')).href;
}
