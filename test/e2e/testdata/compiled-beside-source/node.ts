import { periodMs } from './library/index.js';

export default function start() {
  setInterval(() => {}, periodMs);
}
