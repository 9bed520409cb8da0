/**
 * An exported HTML file has one run, so its translations need only that run's titles and lessons.
 * The command `page` and "save" in the web UI both use this.
 */

interface EmbeddedRun {
  readonly scenario: { readonly text: string };
  readonly recording: string | null;
  readonly parts?: readonly { readonly recording: string }[] | undefined;
}

const TRANSLATION_SCRIPT = /(<script type="application\/json" id="language-[\w-]+">)(.*?)(?=<\/script>)/g;

/** @param html an HTML file, or the part of it with the translations. */
export function pruneTranslations(html: string, { scenario, recording, parts = [] }: EmbeddedRun): string {
  const source = normalize([scenario.text, recording, ...parts.map((part) => part.recording)].join(' '));
  // The key of a choice has two texts: `question → choice`.
  const isUsed = (key: string) => key.split(' → ').every((text) => source.includes(normalize(text)));
  const used = (section: object) => Object.fromEntries(Object.entries(section).filter(([key]) => isUsed(key)));
  return html.replace(TRANSLATION_SCRIPT, (_, tag: string, json: string) => {
    const { titles, lessons, ...rest } = JSON.parse(json);
    return tag + JSON.stringify({ ...rest, titles: used(titles), lessons: used(lessons) }).replaceAll('<', '\\u003c');
  });
}

/** YAML may quote a text and break its lines, but the letters and digits stay. */
const normalize = (text: string) => text.toLowerCase().replace(/\\[nt]|[^\p{L}\d]/gu, '');
