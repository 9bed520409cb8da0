/** What the tests of the languages demand. */

/** It shows no English at any stop, in any reason, or in its exercise. */
export const FIRST_LESSON = '01-a-key-finds-its-peer';
