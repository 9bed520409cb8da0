/** The table of a ring's files, and the button that shows or hides it. */
import {
  countUnlisted,
  describeFile,
  describeHolders,
  divideFiles,
  listCopyRows,
  summarizeFiles,
} from '../../../../player/scene/file-table.ts';
import type { RichText } from '../../../../sim/index.ts';
import type { Size } from '../components/zoom.ts';
import { t, tRun } from '../language/t.ts';
import type { Act } from '../remote.ts';
import type { PageState } from '../worker/page-state.ts';
import { StyledText } from './shapes.tsx';

/** Beside the ring, and below it. */
const [WIDTH, HEIGHT] = [290, 170];
const MIN_WIDTH_FOR_BESIDE = 620;

/** The room that the table takes from the stage. One of the two is 0. */
export function measureFileTable({ scene }: PageState, stage: Size): Size {
  if (scene.files === undefined) return { width: 0, height: 0 };
  const isBeside = stage.width >= MIN_WIDTH_FOR_BESIDE || stage.width > 1.5 * stage.height;
  return isBeside
    ? { width: Math.min(WIDTH, stage.width / 2), height: 0 }
    : { width: 0, height: Math.min(HEIGHT, 0.4 * stage.height) };
}

interface FileTableProps {
  readonly page: PageState;
  readonly room: Size;
  readonly act: Act;
}

export function FileTable({ page: { scene, peers, lesson }, room, act }: FileTableProps) {
  const { files, hasFiles, showsAllTables } = scene;
  if (lesson !== null || (files === undefined && !hasFiles)) return null;
  const back = showsAllTables ? t('Finger tables') : t('Hide files');
  const button = (
    <button
      type="button"
      className="link file-switch"
      style={room.height > 0 ? { top: `calc(100% - ${room.height - 5}px)` } : undefined}
      aria-keyshortcuts="Shift+F"
      title="Shift+F"
      onClick={() => act({ kind: 'showFiles', isShown: files === undefined })}
    >
      {files === undefined ? t('Show files') : back}
    </button>
  );
  const nameOf = (address: number) => peers[address]?.name ?? `#${address}`;
  const { full = [], brief = [] } = files ? divideFiles(files) : {};
  const unlisted = files ? countUnlisted(files) : 0;
  return (
    <>
      {files !== undefined && (
        <section
          className={room.width > 0 ? 'file-table beside' : 'file-table below'}
          style={room.width > 0 ? { width: room.width } : { height: room.height }}
          aria-label={t('Files')}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
          tabIndex={0}
        >
          {full.map((file) => (
            <table key={`${file.key} ${file.name}`} className="in-full">
              <caption>
                <b>{file.name}</b> <Words words={describeFile(file)} />
              </caption>
              <tbody>
                {listCopyRows(file, nameOf).map(({ name, role, words }) => (
                  <tr key={name || role}>
                    <th>{name}</th>
                    <td className="role">{tRun(role)}</td>
                    <td>
                      <Words words={words} />
                    </td>
                  </tr>
                ))}
              </tbody>
            </table>
          ))}
          <p className="hint">
            <Words words={summarizeFiles(files)} />
          </p>
          {brief.length > 0 && (
            <table className="in-brief">
              <thead>
                <tr>
                  <th>{t('File')}</th>
                  <th>{tRun('Key')}</th>
                  <th>{files.isBySide ? t('Holders by side') : t('Holders, owner first')}</th>
                </tr>
              </thead>
              <tbody>
                {brief.map((file) => (
                  <tr key={`${file.key} ${file.name}`}>
                    <th title={file.name}>{file.name}</th>
                    <td className="file-key">{file.key}</td>
                    <td>
                      <Words words={describeHolders(file, nameOf)} />
                    </td>
                  </tr>
                ))}
              </tbody>
            </table>
          )}
          {unlisted > 0 && <p className="hint">{t('{n} more not shown', { n: unlisted })}</p>}
        </section>
      )}
      {button}
    </>
  );
}

function Words({ words }: { readonly words: RichText }) {
  return <StyledText words={words.map((each) => (typeof each === 'string' ? tRun(each) : [tRun(each[0]), each[1]]))} />;
}
