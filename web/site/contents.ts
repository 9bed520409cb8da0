/** What the home page of the site lists. It is embedded there as JSON. */
export interface Contents {
  /** In the order of the course. */
  readonly course: readonly LessonEntry[];
  readonly extras: readonly LessonEntry[];
  readonly systems: readonly SystemEntry[];
}

/** What the start page of a user's folder lists under its text. */
export interface OwnContents {
  readonly lessons: readonly ScenarioEntry[];
  readonly scenarios: readonly ScenarioEntry[];
}

export interface ScenarioEntry {
  readonly title: string;
  readonly address: string;
}

export interface LessonEntry {
  readonly title: string;
  /** Its position in the course. */
  readonly number: number | null;
  /** Null if its parts have different systems. */
  readonly system: string | null;
  readonly stops: number;
  readonly minutes: number | null;
  /** Names of drawings for its card, the best match first. */
  readonly sketches: readonly string[];
  /** The student's progress in a part is stored under its id. */
  readonly parts: readonly { readonly id: string; readonly address: string }[];
}

export interface SystemEntry extends ScenarioEntry {
  readonly name: string;
  readonly scenarios: readonly ScenarioEntry[];
}
