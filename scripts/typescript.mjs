// `node --import ./scripts/typescript.mjs` runs the sources as they are. Node's own type stripping is not
// enough: the dashboard has JSX, and the examples import `peerscope` through the paths of `tsconfig.json`.
import { register } from 'tsx/esm/api';

register();
