// SPDX-License-Identifier: Apache-2.0
// What every editor has. The colours are in style.css.
import { autocompletion, closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { bracketMatching, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { lintGutter, nextDiagnostic } from '@codemirror/lint';
import { highlightSelectionMatches, search, searchKeymap } from '@codemirror/search';
import { EditorState, type Extension } from '@codemirror/state';
import {
  drawSelection, EditorView, highlightActiveLine, highlightSpecialChars, keymap, lineNumbers,
} from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';
import { language, Store, theme } from '../common/index.js';
import { editorPhrases } from './strings.js';

/** Lets the editor's style sheet pass the content security policy. */
export const styleNonce = new Store('');

/** The part that follows the page's language and theme. */
export function appearance(): Extension {
  return [
    EditorState.phrases.of(language.value === 'zh' ? editorPhrases : {}),
    EditorView.darkTheme.of(theme.value === 'dark'),
  ];
}

/** Left to itself, Chromium replaces a selection with inline styles, which the policy refuses. */
function replaceSelection({ inputType, data }: InputEvent, view: EditorView): boolean {
  const { from, to } = view.state.selection.main;
  if (inputType !== 'insertText' || from === to || data === null) return false;
  const insert = () => view.state.update(view.state.replaceSelection(data),
    { userEvent: 'input.type', scrollIntoView: true });
  const handlers = view.state.facet(EditorView.inputHandler);
  if (!handlers.some((handle) => handle(view, from, to, data, insert))) view.dispatch(insert());
  return true;
}

export function editorSetup(label: string): Extension {
  return [
    EditorView.cspNonce.of(styleNonce.value),
    EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
    // A carriage return that is left in the text belongs to the file, and is no line break.
    EditorState.lineSeparator.of('\n'),
    EditorView.clipboardInputFilter.of((text) => text.replace(/\r\n?/g, '\n')),
    EditorState.allowMultipleSelections.of(true),
    EditorView.domEventHandlers({
      beforeinput: replaceSelection,
      blur: (_, view) => view.setTabFocusMode(false),
      input: (_, view) => view.setTabFocusMode(false),
    }),
    lintGutter(),
    lineNumbers(),
    highlightSpecialChars(),
    highlightActiveLine(),
    highlightSelectionMatches(),
    drawSelection(),
    history(),
    indentOnInput(),
    bracketMatching(),
    closeBrackets(),
    autocompletion({ icons: false }),
    search({ top: true }),
    syntaxHighlighting(classHighlighter),
    keymap.of([
      // By itself, Escape frees Tab for only two seconds, which is too short for some people.
      { key: 'Escape', run: (view) => (view.setTabFocusMode(true), false) },
      ...closeBracketsKeymap,
      // Ctrl+Enter runs the tests.
      ...defaultKeymap.filter(({ key }) => key !== 'Mod-Enter'),
      ...searchKeymap,
      ...historyKeymap,
      { key: 'F8', run: nextDiagnostic },
      indentWithTab,
    ]),
  ];
}
