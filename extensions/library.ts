/**
 * The extensions of the library, of threads and of child processes. Unlike `index.ts`, this list
 * reaches no command and no dashboard, so a user's bundler does not have to include them.
 */
export const loadPrograms = () => import('./maelstrom/load-program.ts');
export const loadPages = () => import('./web/page/render.ts');
