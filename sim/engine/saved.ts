/** What a checkpoint keeps of a part of the run. */
export type Saved<Part extends { snapshot(): unknown }> = Readonly<ReturnType<Part['snapshot']>>;
