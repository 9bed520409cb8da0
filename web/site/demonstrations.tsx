/** The five-minute demonstration of each system, with which the start page begins. */
import { t } from '../language/t.ts';
import { Card } from './card.tsx';
import type { Contents } from './contents.ts';
import { sortSystems, systemSummaries } from './systems.tsx';
import { Thumbnail } from './thumbnail.tsx';

export function DemonstrationsSection({ systems }: Pick<Contents, 'systems'>) {
  return (
    <section id="demonstrations">
      <h2>{t('Five-minute demonstrations')}</h2>
      <ul className="cards">
        {sortSystems(systems).map(({ name, demonstration }) => {
          const [title, about] = systemSummaries()[name] ?? [];
          return (
            demonstration !== null && (
              <li key={name}>
                <Card address={demonstration} title={title} picture={<Thumbnail address={demonstration} />}>
                  {about}
                </Card>
              </li>
            )
          );
        })}
      </ul>
    </section>
  );
}
