/** The five-minute demonstration and the lectures of each system, with which the start page begins. */
import { siteUrl } from '../hosting.ts';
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
      <p className="leads">
        <a href={siteUrl('side-by-side.html')}>{t('All five side by side: the same partition, crash or churn')}</a>
      </p>
      <Lectures systems={systems} />
    </section>
  );
}

function Lectures({ systems }: Pick<Contents, 'systems'>) {
  const links = sortSystems(systems).flatMap(({ name, title, lectures }) =>
    lectures.map((lecture, index) => (
      <a key={lecture.address} href={siteUrl(lecture.address)}>
        {index === 0 ? (systemSummaries()[name]?.[0] ?? title) : t(lecture.title)}
      </a>
    )),
  );
  if (links.length === 0) return null;
  return (
    <nav className="leads lectures" aria-label={t('Lectures')}>
      {t('Prepared lectures, with a crash and questions for the class:')}
      {links}
    </nav>
  );
}
