/** Starts the page of the textbook exercises. */
import { createRoot } from 'react-dom/client';
import { followTheme } from '../components/theme.tsx';
import { drawInLanguage } from '../language/choice.ts';
import { TextbookPage } from './page.tsx';

followTheme();
const root = document.getElementById('root');
const page = root === null ? null : createRoot(root);
void drawInLanguage(() => page?.render(<TextbookPage />));
