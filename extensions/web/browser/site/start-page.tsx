/** The start page: the demonstrations, a run that plays, the course, exercises, famous bugs, one's own code, and the systems. */
import { t } from '../language/t.ts';
import type { Contents } from './contents.ts';
import { DemonstrationsSection } from './demonstrations.tsx';
import { GallerySection } from './gallery.tsx';
import { CourseSection } from './lessons.tsx';
import { OwnCodeSection } from './own-code.tsx';
import { ShowcaseRun } from './showcase.tsx';
import { SystemsSection } from './systems.tsx';
import { TextbookSection } from './textbook.tsx';

export function StartPage({ showcase, course, extras, gallery, excerpts, systems }: Contents) {
  return (
    <main className="welcome">
      <div className="start">
        <div className="introduction">
          <h1>{t('See how distributed systems work, and why they fail.')}</h1>
          <p>{t('They run here in your browser. Pause at any event, step back, crash a node, and ask why.')}</p>
        </div>
        <DemonstrationsSection systems={systems} />
        {showcase !== null && <ShowcaseRun showcase={showcase} />}
        <nav className="paths" aria-label={t('Where to begin')}>
          <Path to="lessons" title={t('The course')}>
            {t('{n} short lessons, from lookups in Chord to failure detectors', { n: course.length })}
          </Path>
          <Path to="textbook" title={t('Textbook exercises')}>
            {t('Rings, floods, rumors and quorums, solved with your numbers')}
          </Path>
          <Path to="famous" title={t('Famous bugs')}>
            {t('Raft to play with, and {n} bugs with their fixes', { n: gallery.bugs.length })}
          </Path>
          <Path to="own-code" title={t('Your own code')}>
            {t('Test a program, a library or a protocol under faults')}
          </Path>
        </nav>
      </div>
      <CourseSection course={course} extras={extras} />
      <TextbookSection />
      <GallerySection {...gallery} />
      <OwnCodeSection excerpts={excerpts} />
      <SystemsSection systems={systems} />
    </main>
  );
}

function Path({ to, title, children }: { readonly to: string; readonly title: string; readonly children: string }) {
  return (
    <a href={`#${to}`}>
      <b>{title}</b> <small>{children}</small>
    </a>
  );
}
