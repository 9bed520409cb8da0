/** `peerscope/live`: runs one process of a system on real sockets, inside your own program. */
export { type LiveProcess, type ServeOptions, serve } from '../extensions/live/serve.ts';
