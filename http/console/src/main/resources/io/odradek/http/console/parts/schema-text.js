// A schema as numbered lines, alone or compared with another version.
import { html, useState } from '../core.js';
import { diff } from './diff.js';
import { several } from './format.js';

const TOKENS = /"(?:[^"\\]|\\[^])*"|[{}[\],:]|[^\s{}[\],:"]+/g;
const INLINE_CHARS = 80;
const INDENTS_MAX = 20;
const CONTEXT_LINES = 3;
const SHOWN_ROWS = 2000;
const SIGNS = { added: '+', removed: '−' };

const spaced = (token) => (token === ',' || token === ':' ? `${token} ` : token);
const depthChange = (token) => (token === '{' || token === '[' ? 1 : token === '}' || token === ']' ? -1 : 0);

/** The index of the last token of the value at `start`, if the value fits on a line; otherwise -1. */
function inlineEnd(tokens, start) {
  for (let i = start, depth = 0, chars = 0; i < tokens.length && chars <= INLINE_CHARS; i++) {
    chars += spaced(tokens[i]).length;
    depth += depthChange(tokens[i]);
    if (depth === 0) return i;
  }
  return -1;
}

/** Lays out token by token, which keeps long numbers. A short object stays on one line, so that a field is a line. */
function jsonLines(text) {
  try {
    JSON.parse(text);
  } catch {
    return plainLines(text);
  }
  const tokens = text.match(TOKENS);
  const lines = [''];
  let depth = 0;
  const add = (piece) => (lines[lines.length - 1] += piece);
  const nextLine = () => lines.push('  '.repeat(Math.min(depth, INDENTS_MAX)));
  for (let i = 0; i < tokens.length; i++) {
    const change = depthChange(tokens[i]);
    const isListOfObjects = tokens[i] === '[' && tokens[i + 1] === '{';
    const isMapOfObjects = tokens[i] === '{' && tokens[i + 2] === ':' && tokens[i + 3] === '{';
    const end = change > 0 && depth > 0 && !isListOfObjects && !isMapOfObjects ? inlineEnd(tokens, i) : -1;
    if (end >= 0) {
      add(tokens.slice(i, end + 1).map(spaced).join(''));
      i = end;
      continue;
    }
    depth += change;
    if (change < 0) nextLine();
    add(tokens[i] === ':' ? ': ' : tokens[i]);
    if (change > 0 || tokens[i] === ',') nextLine();
  }
  return lines;
}

const plainLines = (text) => text.trimEnd().split(/\r\n?|\n/);
const textLines = ({ type, text }) => (type === 'PROTOBUF' ? plainLines(text) : jsonLines(text));

export const editableText = (schema) => textLines(schema).join('\n');

/** Versions can differ in nothing but their references, metadata or rules. */
const linesOf = (schema) => [
  textLines(schema),
  schema.references.map(({ name, subject, version }) => `Reference ${name}: ${subject}, version ${version}`),
  schema.metadata ? ['Metadata:', ...jsonLines(schema.metadata)] : [],
  schema.ruleSet ? ['Rules:', ...jsonLines(schema.ruleSet)] : [],
].filter((part) => part.length > 0).flatMap((part, i) => (i ? ['', ...part] : part));

function Line({ row: { kind, text, before, after, changed }, compared }) {
  const [from, to] = changed ?? [];
  return html`
    <div class="line ${kind}">
      ${compared && html`<span class="wide">${before}</span>`}<span>${after}</span>${compared && html`<span class="sign">${SIGNS[kind]}</span>`}
      <code>${to > from ? [text.slice(0, from), html`<mark>${text.slice(from, to)}</mark>`, text.slice(to)] : text}</code>
    </div>`;
}

/** Replaces each run of rows that is far from any change by `{ folded: count }`. */
function fold(rows) {
  const near = (i) => rows.slice(Math.max(0, i - CONTEXT_LINES), i + CONTEXT_LINES + 1).some((row) => row.kind !== 'same');
  const shown = [];
  rows.forEach((row, i) => {
    if (near(i) || (near(i - 1) && near(i + 1))) shown.push(row);
    else if (shown.at(-1)?.folded) shown.at(-1).folded++;
    else shown.push({ folded: 1 });
  });
  return shown;
}

/** With `older`, the changes from that version to `schema`. */
export function SchemaText({ schema, older }) {
  const [unfolded, unfold] = useState(false);
  const [limit, setLimit] = useState(SHOWN_ROWS);
  const lines = linesOf(schema);
  const all = older ? diff(linesOf(older), lines) : lines.map((text, i) => ({ kind: 'same', text, after: i + 1 }));
  if (older && all.every((row) => row.kind === 'same')) return html`<div class="empty">These versions differ at most in white space.</div>`;
  const rows = older && !unfolded ? fold(all) : all;
  return html`
    <div class="lines code">
      ${rows.slice(0, limit).map((row) => (row.folded
        ? html`<button type="button" class="plain link fold" onClick=${() => unfold(true)}>${several(row.folded, 'unchanged line')}</button>`
        : html`<${Line} row=${row} compared=${Boolean(older)} />`))}
      ${rows.length > limit && html`
        <button type="button" class="plain link fold" onClick=${() => setLimit(limit + SHOWN_ROWS)}>${several(rows.length - limit, 'more line')}</button>`}
    </div>`;
}
