// npm runs this after it has packed a clone. `prepare.mjs` has changed the links of the README for the package.
import './typescript.mjs';

(await import('../cli/new/pack.ts')).linkToSources('.');
