/** The state of a process as the system describes it. Large parts open on request; similar records are a table. */
import { useState } from 'react';
import { listChildren, type RecordTable, summarize, tabulate } from '../../../../player/wording/state-tree.ts';
import { t } from '../language/t.ts';

const MAX_SHOWN = 200;
/** A part with a longer summary is folded. */
const MAX_INLINE_LENGTH = 28;

export function StateTree({ value }: { readonly value: unknown }) {
  const parts = listChildren(value);
  if (parts === null) return <p>{summarize(value)}</p>;
  return (
    <ul className="state-tree">
      {parts.slice(0, MAX_SHOWN).map(([name, part]) => (
        <li key={name}>
          <Field name={name} value={part} />
        </li>
      ))}
      <Omitted count={parts.length - MAX_SHOWN} />
    </ul>
  );
}

function Field({ name, value }: { readonly name: string; readonly value: unknown }) {
  const [isOpen, setOpen] = useState(false);
  const [text, size] = [summarize(value), listChildren(value)?.length ?? 0];
  if (size === 0 || (text.length <= MAX_INLINE_LENGTH && size <= 3 && !isOpen))
    return (
      <>
        <span>{name}</span> <b>{text}</b>
      </>
    );
  const table = tabulate(value);
  return (
    <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        <span>{name}</span> <b>{table === null ? text : t('{n} row|{n} rows', { n: size })}</b>
      </summary>
      {isOpen && (table === null ? <StateTree value={value} /> : <Rows name={name} table={table} size={size} />)}
    </details>
  );
}

interface RowsProps {
  readonly name: string;
  readonly table: RecordTable;
  readonly size: number;
}

function Rows({ name, table: { columns, rows }, size }: RowsProps) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll a wide table
    <section className="rows" aria-label={name} tabIndex={0}>
      <table>
        <thead>
          <tr>
            <td />
            {columns.map((column) => (
              <th key={column}>{column}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ key, cells }) => (
            <tr key={key}>
              <th scope="row">{key}</th>
              {cells.map((cell, index) => (
                <td key={columns[index]}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <ul>
        <Omitted count={size - rows.length} />
      </ul>
    </section>
  );
}

function Omitted({ count }: { readonly count: number }) {
  return count > 0 && <li>{t('{n} more not shown', { n: count })}</li>;
}
