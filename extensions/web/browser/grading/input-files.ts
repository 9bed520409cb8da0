/** The files that a teacher drops or chooses, with the names that the command gives them. */
import type { InputFile } from '../../../grading/homework/files.ts';
import { TOOL_FOLDER } from '../../../grading/homework/unpack.ts';

const toInputFile = (name: string, file: File): InputFile => ({
  name,
  size: file.size,
  read: async () => new Uint8Array(await file.arrayBuffer()),
});

/** Paths begin inside a chosen folder. */
export function chosenFiles(files: FileList): readonly InputFile[] {
  return [...files].map((file) => toInputFile(file.webkitRelativePath.replace(/^[^/]*\//, '') || file.name, file));
}

/** Call it during the `drop` event: afterwards the browser hides the items. */
export async function droppedFiles({ items, files }: DataTransfer): Promise<readonly InputFile[]> {
  const entries = [...items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  if (!entries.some(({ isDirectory }) => isDirectory)) return chosenFiles(files);
  return listEntries(entries.length === 1 ? await readFolder(entries[0]) : entries, '');
}

async function listEntries(entries: readonly FileSystemEntry[], under: string): Promise<readonly InputFile[]> {
  const lists = entries.map(async (entry): Promise<readonly InputFile[]> => {
    const name = under + entry.name;
    try {
      if (entry.isFile) return [toInputFile(name, await readFile(entry))];
      // Its files are never read, so they need not be listed.
      if (TOOL_FOLDER.test(`${name}/`)) return [toInputFile(`${name}/`, new File([], name))];
      return await listEntries(await readFolder(entry), `${name}/`);
    } catch (error) {
      return [{ name, size: 0, read: () => Promise.reject(error) }];
    }
  });
  return (await Promise.all(lists)).flat();
}

const readFile = (entry: FileSystemEntry) =>
  new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));

/** Chromium gives at most 100 entries at a time. */
async function readFolder(folder: FileSystemEntry): Promise<readonly FileSystemEntry[]> {
  const reader = (folder as FileSystemDirectoryEntry).createReader();
  const all: FileSystemEntry[] = [];
  for (;;) {
    const more = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (more.length === 0) return all;
    all.push(...more);
  }
}
