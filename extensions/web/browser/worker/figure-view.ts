/** The serializable form of a lesson's figure. */
import type { Figure, Pane } from '../../../../player/lesson/figure.ts';

export type PaneView = ReturnType<typeof toPaneView>;

type WithPaneViews<Each> = Each extends Figure ? Omit<Each, 'panes'> & { readonly panes: readonly PaneView[] } : never;
export type FigureView = WithPaneViews<Figure>;

export function toFigureView(figure: Figure): FigureView {
  return { ...figure, panes: figure.panes.map(toPaneView) };
}

function toPaneView({ view, ...rest }: Pane) {
  const { scene, peers, flights, losses, nowUs, inspected, counts } = view;
  return {
    ...rest,
    messages: counts.sent,
    /** What the picture takes from this run, in place of the lesson's own. */
    shown: { scene, peers, flights, losses, nowUs, selected: inspected?.peer.address ?? null },
  };
}
