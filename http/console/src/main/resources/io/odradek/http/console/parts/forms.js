// Forms and dialogs. Fields keep their own values, so a page that is read again does not disturb typing.
import { change, html, useLayoutEffect, useRef, useState } from '../core.js';
import { Problem } from './widgets.js';

let fields = 0;

/** An input; a select with `options` (a list, or titles by value); a text area with `rows`. */
export function Field({ label, hint, options, initial, half, ...attributes }) {
  const [id] = useState(() => `field-${fields++}`);
  const ref = useRef();
  useLayoutEffect(() => {
    if (initial != null) ref.current.value = initial;
    // A dialog that had to load its form has already placed the focus, on its close button.
    if (document.activeElement?.matches('dialog .btn-close')) ref.current.focus();
  }, []);
  const all = { id, ref, autocomplete: 'off', autocapitalize: 'off', spellcheck: false, 'aria-describedby': hint && `${id}-hint`, ...attributes };
  const choices = Array.isArray(options) ? options.map((option) => [option, option]) : Object.entries(options ?? {});
  return html`
    <div class="field ${half ? 'half' : ''}">
      <label for=${id}>${label}</label>
      ${options ? html`<select class="form-select" ...${all}>${choices.map(([value, title]) => html`<option value=${value}>${title}</option>`)}</select>`
        : attributes.rows ? html`<textarea class="form-control font-monospace" ...${all} />` : html`<input class="form-control" ...${all} />`}
      ${hint && html`<div class="form-text" id="${id}-hint">${hint}</div>`}
    </div>`;
}

export const Switch = ({ label, on, set }) => html`
  <label class="form-check form-switch m-0">
    <input class="form-check-input" type="checkbox" role="switch" checked=${Boolean(on)} onChange=${(event) => set(event.target.checked)} />${label}
  </label>`;

/** Hands its fields to `submit`, and shows what that throws. `others` are more such functions, by the titles of their buttons. */
export function Form({ action, submit, others = {}, danger, inline, onInput, children }) {
  const [{ busy, error }, setState] = useState({});
  const form = useRef();
  const run = (work) => async (event) => {
    event.preventDefault();
    if (busy) return;
    setState({ busy: true });
    try {
      await work(Object.fromEntries(new FormData(form.current)));
      setState({});
    } catch (error) {
      setState({ error });
    }
  };
  return html`
    <form ref=${form} class=${inline ? 'inline' : ''} aria-busy=${busy} onSubmit=${run(submit)} onInput=${onInput}>
      ${children}
      <${Problem} error=${error} />
      <div class="actions">
        ${Object.entries(others).map(([title, work]) => work && html`<button type="button" class="btn quiet" onClick=${run(work)}>${title}</button>`)}
        <button class="btn btn-${danger ? 'danger' : 'primary'}">${action}</button>
      </div>
    </form>`;
}

export function Dialog({ title, close, large, children }) {
  const ref = useRef();
  useLayoutEffect(() => {
    const dialog = ref.current;
    dialog.showModal();
    dialog.querySelector('input, select, textarea')?.focus();
    return () => dialog.close();
  }, []);
  return html`
    <dialog ref=${ref} class=${large ? 'large' : ''} aria-label=${title} onClose=${close}>
      <header><h2>${title}</h2><button class="btn-close" aria-label="Close" onClick=${close} /></header>
      ${children}
    </dialog>`;
}

/** A button that opens a dialog. Its child is called with the function that closes it. */
export function Opens({ label, title = label, look = 'btn btn-primary', large, children }) {
  const [open, setOpen] = useState(false);
  const close = () => setOpen(false);
  return html`
    <button class=${look} onClick=${() => setOpen(true)}>${label}</button>
    ${open && html`<${Dialog} title=${title} close=${close} large=${large}>${children(close)}<//>`}`;
}

/** The column that removes a row, after a question. */
export const removal = (path, describe) => ({
  look: 'figure',
  cell: (row) => html`
    <${Opens} label="Remove" look="plain link">${(close) => html`
      <${Form} danger action="Remove" submit=${() => change(path, { ...row, remove: true }, `Removed ${describe(row)}.`).then(close)}>
        <p>Remove ${describe(row)}?</p>
      <//>`}
    <//>`,
});
