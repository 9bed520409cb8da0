/** Opens the author's panel: a button in the header, and a menu item. */
import { MenuItem } from '../../components/menu.tsx';
import { t } from '../../language/t.ts';
import type { PageState } from '../../worker/page-state.ts';
import { useAuthor } from './context.tsx';

interface Props {
  readonly page: PageState;
}

function useAuthorAction({ lesson }: PageState): { readonly text: string; readonly does: () => void } {
  const [{ draft, mode }, author] = useAuthor();
  if (mode === 'trying') return { text: t('Back to the steps'), does: () => author.resume() };
  if (mode === 'closed' && draft !== null) return { text: t('Continue my lesson'), does: () => author.resume() };
  if (lesson !== null) return { text: t('Change this lesson'), does: () => author.resume() };
  return { text: t('Add a step here'), does: author.add };
}

/**
 * Only for a user who has begun a lesson; the file menu begins one. Hidden during a lesson, because
 * the panel shows the correct answers.
 */
export function AuthorButton({ page }: Props) {
  const [{ mode, draft }] = useAuthor();
  const { text, does } = useAuthorAction(page);
  if (mode === 'writing' || (mode === 'closed' && (draft === null || page.lesson !== null))) return null;
  return (
    <button type="button" className={mode === 'trying' ? 'main back' : 'wide adds'} onClick={does}>
      {text}
    </button>
  );
}

export function AuthorMenuItem({ page }: Props) {
  return <MenuItem {...useAuthorAction(page)} />;
}
