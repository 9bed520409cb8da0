/** How much an explanation shows. A reader should see it on one screen, and more of the same tells nothing new. */

/** The things that one sentence joins with "and". */
export const MAX_CLAUSES = 2;
/** Things that make the same point: causes, failed operations, dropped messages, notes, changes of one field. */
export const MAX_ALIKE = 3;
/** The parts of one thing: the fields of a state, the processes of a violation, the steps of a loop or a chain. */
export const MAX_PARTS = 4;
/** The steps that a reader can follow. Of a longer trace or path, the repetitive parts are left out. */
export const MAX_TRACE_STEPS = 30;
/** The characters of one detail, which is indented below its step and should fit into 80 columns. */
export const MAX_DETAIL_CHARACTERS = 60;
/** A whole state, disk or setting is cut off after two lines. */
export const MAX_RECORD_CHARACTERS = 140;
