/** The changed lines of code that a step shows. */
import { DIFF_SIGNS, parseDiff } from '../../../../sim/recording/lesson/code-diff.ts';
import type { CodeFigure } from '../../../../sim/recording/lesson/figures.ts';

export function CodeDiff({ code: { file, diff } }: { readonly code: CodeFigure }) {
  return (
    <figure className="diff">
      <figcaption>{file.replace(/^(\.+\/)+/, '')}</figcaption>
      {parseDiff(diff).map(({ kind, text }, index) => {
        const Line = kind === 'added' ? 'ins' : kind === 'removed' ? 'del' : 'span';
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: lines have no other identity
          <Line key={index}>
            <b>{DIFF_SIGNS[kind]}</b>
            <code>{text}</code>
          </Line>
        );
      })}
    </figure>
  );
}
