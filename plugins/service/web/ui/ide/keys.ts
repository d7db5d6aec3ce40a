// SPDX-License-Identifier: Apache-2.0
import { useLayoutEffect, useRef } from 'preact/hooks';

/** Handles Ctrl, or Command, with a key such as 's' or 'Shift+Enter', unless a dialog is open. */
export function useShortcut(keys: string, action: () => unknown): void {
  const latest = useRef(action);
  latest.current = action;
  useLayoutEffect(() => {
    const handle = (event: KeyboardEvent) => {
      const pressed = `${event.shiftKey ? 'Shift+' : ''}${event.key}`;
      if (!(event.ctrlKey || event.metaKey) || pressed.toLowerCase() !== keys.toLowerCase()) return;
      event.preventDefault();
      if (!document.querySelector('dialog[open]')) latest.current();
    };
    addEventListener('keydown', handle);
    return () => removeEventListener('keydown', handle);
  }, [keys]);
}
