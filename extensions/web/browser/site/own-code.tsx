/** The ways to run one's own code in the simulator. Each card shows a few lines of an example. */
import { t } from '../language/t.ts';
import { Card } from './card.tsx';
import type { Contents } from './contents.ts';

const listWays = () =>
  [
    [
      'program',
      'docs/how-to/test-programs.html',
      t('Test a program'),
      t('Python, Go or JavaScript, with the workloads and checkers of Maelstrom.'),
    ],
    [
      'library',
      'docs/how-to/test-ordinary-code.html',
      t('Test a library'),
      t('Fuzz ordinary async code with crashes and message loss, from your test runner.'),
    ],
    [
      'protocol',
      'docs/tutorials/first-protocol.html',
      t('Write a protocol'),
      t('A state machine in TypeScript, with invariants and minimal counterexamples.'),
    ],
    [
      'scenario',
      'edit.html',
      t('Write a scenario'),
      t('Choose a system, a workload and faults. It runs here, with nothing to install.'),
    ],
  ] as const;

export function OwnCodeSection({ excerpts }: Pick<Contents, 'excerpts'>) {
  return (
    <section id="own-code">
      <h2>{t('Your own code')}</h2>
      <p className="leads">{t('The same simulator runs your code. Each failure has a seed, and replays exactly.')}</p>
      <ul className="cards">
        {listWays().map(([name, address, title, about]) => (
          <li key={name}>
            <Card address={address} title={title} picture={<Excerpt code={excerpts[name]} />}>
              {about}
            </Card>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Excerpt({ code }: { readonly code: string }) {
  return (
    <div className="thumbnail" aria-hidden="true">
      <pre>{code}</pre>
    </div>
  );
}
