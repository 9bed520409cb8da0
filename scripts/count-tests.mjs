// Prints `N passed, N failed` from the JSON report and the exit code of a test run. Fails if a test
// failed or none ran. A file that could not be loaded counts as one failure. So does a run that wrote
// no report, or that failed outside its tests, as when a worker process dies.

import { readFileSync } from 'node:fs';

/** @typedef {{ name: string, status: string, assertionResults: { status: string }[] }} TestFile */

const [reportPath, exitCode] = process.argv.slice(2);
const statuses = readReport(reportPath).flatMap(({ status, assertionResults }) => {
  const own = assertionResults.map((test) => test.status);
  return status === 'failed' && !own.includes('failed') ? [...own, 'failed'] : own;
});
if (exitCode !== '0' && !statuses.includes('failed')) statuses.push('failed');
const [passed, failed] = ['passed', 'failed'].map((wanted) => statuses.filter((status) => status === wanted).length);

console.log(`${passed} passed, ${failed} failed`);
process.exitCode = failed > 0 || passed === 0 ? 1 : 0;

/** @param {string} path @returns {TestFile[]} */
function readReport(path) {
  try {
    return JSON.parse(readFileSync(path, 'utf8')).testResults;
  } catch {
    return [{ name: path, status: 'failed', assertionResults: [] }];
  }
}
