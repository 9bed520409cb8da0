/** A card of the site: a picture, a title and a line of text, all of them one link. */
import type { ReactNode } from 'react';
import { siteUrl } from '../hosting.ts';
import { t } from '../language/t.ts';

export type Progress = 'new' | 'begun' | 'done';

interface CardProps {
  /** Relative to the site's root. */
  readonly address: string;
  readonly title: string;
  readonly picture: ReactNode;
  readonly progress?: Progress;
  readonly children: ReactNode;
}

export function Card({ address, title, picture, progress = 'new', children }: CardProps) {
  return (
    <a className="card" href={siteUrl(address)} data-progress={progress}>
      {picture}
      <h3>{title}</h3>
      <small>
        {children}
        {progress !== 'new' && <b className="progress">{progress === 'done' ? t('✓ done') : t('begun')}</b>}
      </small>
    </a>
  );
}
