/** What this extension adds to the `peerscope` command: `replay FOLDER` and `replay --submit`. */
export const loadFolderGrading = () => import('./grade-folder.ts');
export const loadSubmitting = () => import('./submit.ts');
