/** What the first page of the site lists. */
export interface Contents {
  readonly lessons: readonly LessonEntry[];
  readonly systems: readonly SystemEntry[];
}

export interface ScenarioEntry {
  readonly title: string;
  readonly address: string;
}

export interface LessonEntry extends ScenarioEntry {
  readonly name: string;
  readonly system: string;
  readonly stops: number;
}

export interface SystemEntry extends ScenarioEntry {
  readonly name: string;
  readonly scenarios: readonly ScenarioEntry[];
}
