/**
 * Runs modules in the order of ECMA-262 (`InnerModuleEvaluation`): depth first, each once. A
 * top-level `await` delays the importers of its module, but not its siblings. Cycles are found as
 * in Tarjan's algorithm, because an importer of any member waits for the whole cycle.
 */
import type { ModuleRecord } from './record.ts';

let lastAsyncOrder = 0;

/** Runs all modules that need not wait. They must have been instantiated. */
export function evaluate(module: ModuleRecord): void {
  const stack: ModuleRecord[] = [];
  try {
    visit(module, stack);
  } catch (error) {
    for (const each of stack) each.failure = { error };
    throw error;
  }
}

export async function evaluateAsync(module: ModuleRecord): Promise<void> {
  evaluate(module);
  const { cycleRoot } = module;
  if (cycleRoot.asyncOrder !== null) await new Promise<void>((resolve) => cycleRoot.listeners.push(resolve));
  if (cycleRoot.failure !== null) throw cycleRoot.failure.error;
}

function visit(module: ModuleRecord, stack: ModuleRecord[]): void {
  const failure = module.failure ?? module.cycleRoot.failure;
  if (failure !== null) throw failure.error;
  if (module.hasStarted) return;
  module.hasStarted = true;
  const index = stack.push(module) - 1;
  module.ancestorIndex = index;
  for (const dependency of module.dependencies) {
    visit(dependency, stack);
    if (stack.includes(dependency)) module.ancestorIndex = Math.min(module.ancestorIndex, dependency.ancestorIndex);
    if (dependency.cycleRoot.asyncOrder === null) continue;
    module.pendingDependencies++;
    dependency.cycleRoot.asyncParents.push(module);
  }
  if (module.pendingDependencies > 0 || module.syntax?.awaits) {
    module.asyncOrder = ++lastAsyncOrder;
    if (module.pendingDependencies === 0) executeAsync(module);
  } else module.execute();
  if (module.ancestorIndex === index) for (const member of stack.splice(index)) member.cycleRoot = module;
}

function executeAsync(module: ModuleRecord): void {
  (module.execute() as Promise<unknown>).then(
    () => onFulfilled(module),
    (error) => onRejected(module, error),
  );
}

function onFulfilled(module: ModuleRecord): void {
  stopWaiting(module);
  for (const parent of gatherReadyAncestors(module).sort((a, b) => a.asyncOrder! - b.asyncOrder!)) {
    if (parent.failure !== null) continue;
    if (parent.syntax?.awaits) executeAsync(parent);
    else executeDelayed(parent);
  }
}

function executeDelayed(module: ModuleRecord): void {
  try {
    module.execute();
    stopWaiting(module);
  } catch (error) {
    onRejected(module, error);
  }
}

/** The modules that can run now, without another `await`. */
function gatherReadyAncestors({ asyncParents }: ModuleRecord): ModuleRecord[] {
  return asyncParents.flatMap((parent) => {
    if (parent.cycleRoot.failure !== null || --parent.pendingDependencies > 0) return [];
    return parent.syntax?.awaits ? [parent] : [parent, ...gatherReadyAncestors(parent)];
  });
}

function onRejected(module: ModuleRecord, error: unknown): void {
  if (module.failure !== null) return;
  module.failure = { error };
  stopWaiting(module);
  for (const parent of module.asyncParents) onRejected(parent, error);
}

function stopWaiting(module: ModuleRecord): void {
  module.asyncOrder = null;
  for (const listener of module.listeners.splice(0)) listener();
}
