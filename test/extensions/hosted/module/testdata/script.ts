// A module that runs the code of each operation, so that a test can say what a node does.
export default async function run(host) {
  const seen: unknown[] = [];
  host.view(() => ({ seen }));
  const execute = (code: string) => new Function('host', 'seen', `return (async () => { ${code} })()`)(host, seen);
  host.onOperation(async ({ code }) => ({ kind: 'result', value: (await execute(code)) ?? null }));
  await execute(host.config.setup);
}
