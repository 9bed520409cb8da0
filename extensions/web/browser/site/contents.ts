/** What the start page of the site lists. It is embedded there as JSON. */
export interface Contents {
  /** The run that plays beside the introduction; null if its scenario cannot be read. */
  readonly showcase: Showcase | null;
  /** In the order of the course. */
  readonly course: readonly LessonEntry[];
  readonly extras: readonly LessonEntry[];
  readonly gallery: Gallery;
  /** A few lines of each example of a user's own code. */
  readonly excerpts: Readonly<Record<'program' | 'library' | 'protocol' | 'scenario', string>>;
  readonly systems: readonly SystemEntry[];
}

export interface Showcase extends ScenarioEntry {
  /** It starts here, and this is its still picture. */
  readonly timeUs: number;
  /** Virtual time over real time. */
  readonly factor: number;
}

/** What the page of famous bugs lists. */
export interface Gallery {
  /** Raft to play with, and its lessons. */
  readonly raft: readonly GalleryEntry[];
  readonly bugs: readonly GalleryEntry[];
}

export interface GalleryEntry extends ScenarioEntry {
  readonly about: string;
  /** The URL of its page in the manual. */
  readonly background: string;
  /** The id under which the student's progress is stored; null if it is no lesson. */
  readonly lesson: string | null;
}

/** What the start page of a user's folder lists under its text. */
export interface OwnContents {
  readonly lessons: readonly ScenarioEntry[];
  readonly lectures: readonly ScenarioEntry[];
  readonly scenarios: readonly ScenarioEntry[];
}

export interface ScenarioEntry {
  readonly title: string;
  /** The URL of its page, relative to the site's root. */
  readonly address: string;
}

export interface LessonEntry {
  readonly title: string;
  readonly topic?: string | undefined;
  /** Its position in the course. */
  readonly number: number | null;
  /** Null if its parts have different systems. */
  readonly system: string | null;
  readonly stops: number;
  readonly minutes: number | null;
  /** The student's progress in a part is stored under its id. */
  readonly parts: readonly { readonly id: string; readonly address: string }[];
}

export interface SystemEntry extends ScenarioEntry {
  readonly name: string;
  /** The URL of its five-minute demonstration; null for a user's own system. */
  readonly demonstration: string | null;
  /** The first one is its introduction. */
  readonly lectures: readonly ScenarioEntry[];
  /** Always listed. The last one is the picture of its card. */
  readonly featured: readonly ScenarioEntry[];
  /** Listed on request. */
  readonly others: readonly ScenarioEntry[];
}
