/** What the scenario shows, what to look at, and what to expect. */

import { counted } from '../../sim/base/format.ts';
import { keyLabel } from '../keys/bindings.ts';
import { aboutLines, listBesideTitle } from '../layout/about-lines.ts';
import { isCalm, scrollOf } from '../model/ui.ts';
import { accent, muted } from '../screen/spans.ts';
import { Panel, type PanelProps, ScrollView } from './panel.tsx';

export function About(props: PanelProps) {
  const { ui, view, size } = props;
  const lines = aboutLines(view.about, size.columns);
  const rest = listBesideTitle(view.about);
  const isAside = ui.main !== 'about' && isCalm(ui, view) && rest.parts.length > 0;
  const first = aboutLines(isAside ? rest : view.about, size.columns, size.rows);
  const omitted = lines.length - first.length;
  if (ui.main !== 'about' && omitted > 0)
    return (
      <Panel
        {...props}
        name="about"
        title="About"
        note={[muted(`${counted(omitted, 'more line')}: key `), accent(keyLabel('show about'))]}
      >
        <ScrollView lines={first} first={0} size={size} />
      </Panel>
    );
  const note = view.about.parts.length === 0 ? 'the scenario has no description' : 'this scenario';
  return (
    <Panel {...props} name="about" title="About" note={[muted(note)]}>
      <ScrollView lines={lines} first={scrollOf(ui, 'about')} size={size} />
    </Panel>
  );
}
