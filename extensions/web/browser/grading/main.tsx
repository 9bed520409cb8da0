/** Starts the page that grades homework, with the lessons and scenarios of its site. */

import { createRoot } from 'react-dom/client';
import type { Assignments } from '../../../grading/assignments.ts';
import { followTheme } from '../components/theme.tsx';
import { drawInLanguage } from '../language/choice.ts';
import { t } from '../language/t.ts';
import { GradingPage } from './page.tsx';

followTheme();
const assignments = JSON.parse(document.getElementById('assignments')?.textContent ?? '') as Assignments;
const root = document.getElementById('root');
const page = root === null ? null : createRoot(root);
void drawInLanguage(() => {
  document.title = `${t('Grade homework')} · Peerscope`;
  page?.render(<GradingPage siteAssignments={assignments} />);
});
