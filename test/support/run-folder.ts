/** Vitest's global set-up: a folder for what all workers of one run share. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';

export default function createRunFolder(project: TestProject): () => void {
  const folder = mkdtempSync(join(tmpdir(), 'peerscope-run-'));
  project.provide('runFolder', folder);
  return () => rmSync(folder, { recursive: true, force: true });
}
