/** The menu that opens the starter file of a built-in system. */
import chord from '../../../../scenarios/start/chord.yaml';
import gossip from '../../../../scenarios/start/gossip.yaml';
import news from '../../../../scenarios/start/news.yaml';
import supernode from '../../../../scenarios/start/supernode.yaml';
import superpeer from '../../../../scenarios/start/superpeer.yaml';
import { Menu, MenuItem } from '../components/menu.tsx';
import { t } from '../language/t.ts';

const STARTERS = { chord, supernode, superpeer, news, gossip };

export function StarterMenu({ onOpen }: { readonly onOpen: (file: File) => void }) {
  const files = Object.entries(STARTERS).map(([system, text]) => ({ name: `${system}.yaml`, text }));
  return (
    <Menu name={t('New')} className="starters">
      {files.map(({ name, text }) => (
        <MenuItem key={name} text={name} does={() => onOpen(new File([text], name))} />
      ))}
    </Menu>
  );
}
