/** The textbook exercises on the start page. */
import { t } from '../language/t.ts';
import { listExercises } from '../textbook/exercises.ts';
import { Card } from './card.tsx';
import { Thumbnail } from './thumbnail.tsx';

export function TextbookSection() {
  return (
    <section id="textbook">
      <h2>{t('Textbook exercises')}</h2>
      <p className="leads">
        {t('Enter your own numbers. You get the solution step by step, and a picture for slides.')}
      </p>
      <ul className="cards">
        {listExercises().map(({ name, title, question, pictured }) => (
          <li key={name}>
            <Card
              address={`textbook.html?exercise=${name}`}
              title={title}
              picture={<Thumbnail address={`scenarios/textbook/${pictured}.html`} />}
            >
              {question}
            </Card>
          </li>
        ))}
      </ul>
    </section>
  );
}
