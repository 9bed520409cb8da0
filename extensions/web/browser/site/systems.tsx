/** The systems on the start page, each with three scenarios. Its others are folded. */
import { t } from '../language/t.ts';
import { Card } from './card.tsx';
import type { Contents, SystemEntry } from './contents.ts';
import { ScenarioLinks } from './own-lists.tsx';
import { Thumbnail } from './thumbnail.tsx';

/** In the order in which they are easiest to learn. */
export const systemSummaries = (): Readonly<Record<string, readonly [name: string, about: string]>> => ({
  chord: ['Chord', t('A distributed hash table: a lookup takes O(log N) hops around a ring.')],
  supernode: [t('Supernodes'), t('Supernodes index the files of their nodes, and search by multicast.')],
  superpeer: [t('Superpeers'), t('A hybrid overlay: each peer queries its superpeer, which forwards the query.')],
  news: [t('News cluster'), t('Replicated services with service discovery and database failover.')],
  gossip: [t('Gossip'), t('Epidemic dissemination of updates, with failure detection.')],
});

export function sortSystems(systems: readonly SystemEntry[]): readonly SystemEntry[] {
  const order = Object.keys(systemSummaries());
  return systems.toSorted((a, b) => order.indexOf(a.name) - order.indexOf(b.name));
}

export function SystemsSection({ systems }: Pick<Contents, 'systems'>) {
  return (
    <section id="systems">
      <h2>{t('The systems')}</h2>
      <ul className="cards systems">
        {sortSystems(systems).map((system) => (
          <System key={system.name} system={system} />
        ))}
      </ul>
    </section>
  );
}

function System({ system }: { readonly system: SystemEntry }) {
  const { name, address, featured, others } = system;
  const [title, about] = systemSummaries()[name] ?? [system.title, t('Your own system. Write a scenario for it.')];
  const pictured = featured.at(-1);
  return (
    <li>
      <Card address={address} title={title} picture={pictured && <Thumbnail address={pictured.address} />}>
        {about}
      </Card>
      <div>
        <ScenarioLinks entries={featured} />
        {others.length > 0 && (
          <details>
            <summary>{t('{n} more scenario|{n} more scenarios', { n: others.length })}</summary>
            <ScenarioLinks entries={others} />
          </details>
        )}
      </div>
    </li>
  );
}
