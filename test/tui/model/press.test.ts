import { describe, expect, it } from 'vitest';
import { interpretKey } from '../../../tui/model/press.ts';
import { promptFor } from '../../../tui/model/prompt.ts';
import { uiOf } from '../../support/ui/panel-props.ts';

const SIZE = { columns: 80, rows: 24 };

describe('a key press', () => {
  it('is an action where nothing is open', () => {
    expect(interpretKey('n', uiOf(SIZE))).toEqual({ type: 'named', name: 'next node' });
    expect(interpretKey('ñ', uiOf(SIZE))).toBeNull();
  });

  it('is text and editing in a prompt, whatever it is elsewhere', () => {
    const ui = uiOf(SIZE, { overlay: { kind: 'prompt', prompt: promptFor('filter') } });
    expect(
      ['n', 'space', 'left', 'enter', 'escape', 'backspace', 'pageup'].map((key) => interpretKey(key, ui)),
    ).toEqual([
      { type: 'typed', text: 'n' },
      { type: 'typed', text: ' ' },
      { type: 'edit', edit: 'left' },
      { type: 'edit', edit: 'submit' },
      { type: 'edit', edit: 'cancel' },
      { type: 'edit', edit: 'rub out' },
      null,
    ]);
  });

  it('chooses in the menu', () => {
    const ui = uiOf(SIZE, { overlay: { kind: 'what-if' } });
    expect(interpretKey('c', ui)).toEqual({ type: 'choose', key: 'c' });
    expect(interpretKey('escape', ui)).toEqual({ type: 'named', name: 'close' });
    expect(interpretKey('ctrl+c', ui)).toEqual({ type: 'named', name: 'quit' });
  });
});
