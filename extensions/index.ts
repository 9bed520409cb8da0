/**
 * The extensions of the `peerscope` command. `cli/main.ts` passes them down in the shell, so no
 * command imports one. To remove an extension, delete its folder, and its lines here and in
 * `library.ts`.
 */
export * as export from './export/cli/index.ts';
export * as grading from './grading/cli/index.ts';
export * from './library.ts';
export * as live from './live/cli/index.ts';
export * as maelstrom from './maelstrom/cli/index.ts';
export * as study from './study/cli/index.ts';
export * as web from './web/cli/index.ts';
