// Catches the refusal of an API, and so never does its work.
import { execSync } from 'node:child_process';

export default () => {
  setInterval(() => {
    try {
      execSync('true');
    } catch {
      // The next period tries again.
    }
  }, 1000);
};
