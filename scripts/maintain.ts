/** `npm run maintain -- TASK [arguments]`: the tasks that only a maintainer needs. Without a task, it lists them. */

/** By name. The head of each file describes its arguments. */
const TASKS: Readonly<Record<string, { readonly file: string; readonly summary: string }>> = {
  fingerprints: { file: './fingerprints.ts', summary: 'pins the runs of the shipped scenarios again' },
  languages: { file: './languages/main.ts', summary: 'lists what each translation file lacks' },
  pictures: { file: './pictures.ts', summary: 'retakes the screenshots of the web UI' },
  animation: { file: './animation/main.ts', summary: "films the README's animations again" },
  search: { file: './search.ts', summary: 'searches the five systems for bugs, with new seeds' },
  'bench-bugs': { file: '../bench/raft-bugs/main.ts', summary: 'counts the known bugs of Raft that a hunt finds' },
  'bench-live': { file: '../bench/live.ts', summary: 'measures a live network under load' },
  'bench-tcp': { file: '../bench/tcp/main.ts', summary: 'compares the simulated TCP with that of Linux' },
  package: { file: './package.mjs', summary: 'builds the package, with the API reference in build/docs/api/' },
  release: { file: './release.ts', summary: 'packs a version, and adds its tag' },
};

// The task then finds its own arguments in the usual place.
const [name] = process.argv.splice(2, 1);

if (Object.hasOwn(TASKS, name)) {
  await import(TASKS[name].file);
} else {
  console.log('Usage: npm run maintain -- TASK [arguments]\n');
  for (const [task, { summary }] of Object.entries(TASKS)) console.log(`  ${task.padEnd(14)}${summary}`);
  if (name !== undefined && name !== '--help') {
    console.error(`\nThere is no task "${name}".`);
    process.exitCode = 2;
  }
}
