/** A worker for the tests of threads: it does what its task says. */
export default function echo(task: string): string {
  if (task === 'dies') process.exit(1);
  if (task === 'throws') throw new Error('as asked');
  if (task === 'endless') for (;;);
  return `done: ${task}`;
}
