/** The weights of nodes in the picture. A heavier node gets its label first, and keeps it longer. */

/** The node has a label only if there is space. */
export const ORDINARY = 0;
/** The node is not in its normal state. */
export const UNUSUAL = 1;
/** The node has a callout, in the web UI. Its label yields only to those of the followed request. */
export const NOTABLE = 1.5;
/** The node is on the route of the followed request, or the scene names it. */
export const INVOLVED = 2;
/** The node is an end of the message in flight, in a picture with boxes. */
export const IN_FLIGHT = 2.5;
/** The node is selected, explained, or a choice in a lesson. */
export const CHOSEN = 3;
/** The node has a sign before its name, in a terminal. */
export const MARKED = 4;
