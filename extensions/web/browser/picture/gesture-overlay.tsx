/** An overlay on the picture: a preview of what a gesture will do. */
import { type Curve, distance } from '../../../../player/coordinates/geometry.ts';
import { t } from '../language/t.ts';
import { beside, GestureMenu } from './gesture-menu.tsx';
import { type GestureProps, isCrashDrag, useGestures } from './gestures.ts';
import { cross, point } from './shapes.tsx';

const curvePath = ([from, towards, to]: Curve) => `M${point(from)}Q${point(towards)} ${point(to)}`;

export function GestureOverlay(props: GestureProps) {
  const { view } = props;
  const { drag: held, mouse, pointed, chosen, close } = useGestures(props);
  const drag = held !== null && distance(held.from, held.to) > 8 ? held : null;
  const ringPoint = [chosen, pointed].find((target) => target?.kind === 'identifier') ?? null;

  if (drag === null && pointed === null && chosen === null) return null;
  return (
    <>
      <svg className="hands" width={view.width} height={view.height} aria-hidden="true">
        {pointed?.kind === 'link' && <path className="pointed" d={curvePath(pointed.curve)} />}
        {ringPoint !== null && <circle cx={ringPoint.at.x} cy={ringPoint.at.y} r={8} />}
        {drag !== null && (
          <g className={isCrashDrag(drag) ? 'dragged off' : 'dragged'}>
            <path d={`M${point(drag.from)}L${point(drag.to)}`} />
            <circle cx={drag.to.x} cy={drag.to.y} r={11} />
            {isCrashDrag(drag) && <path d={cross(drag.to, 4)} />}
          </g>
        )}
      </svg>
      {drag !== null && (
        <p className="tip" style={beside(drag.to, view)}>
          {isCrashDrag(drag)
            ? t('Release to crash {peer}', { peer: drag.peer.name })
            : t('Drag further to crash {peer}', { peer: drag.peer.name })}
        </p>
      )}
      {mouse !== null && pointed !== null && (
        <p className="tip" style={beside(mouse, view)}>
          {pointed.kind === 'identifier'
            ? t('Click to add a peer or to look up key {key}', { key: pointed.identifier })
            : t('Click to cut the link between {a} and {b}', { a: pointed.ends[0].name, b: pointed.ends[1].name })}
        </p>
      )}
      {chosen !== null && <GestureMenu {...props} target={chosen} close={close} />}
    </>
  );
}
