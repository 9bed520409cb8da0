export { averaging } from './averaging.ts';
export { cyclon } from './cyclon.ts';
export { layered } from './layered.ts';
