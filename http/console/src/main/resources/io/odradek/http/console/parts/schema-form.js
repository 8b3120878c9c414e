// The form that registers a schema, or only checks it: for a new `subject`, or as the successor of the version `base`.
import { announce, go, html, post, useLayoutEffect, useRef } from '../core.js';
import { Field, Form } from './forms.js';
import { usePreview } from './preview.js';
import { editableText } from './schema-text.js';
import { TYPES } from './schemas.js';

function Verdict({ reasons }) {
  const box = useRef();
  useLayoutEffect(() => {
    box.current.closest('form').scrollIntoView({ block: 'end' });
  }, []);
  return html`
    <div ref=${box} role="status" class="alert alert-${reasons.length ? 'warning' : 'success'}">
      ${reasons.length ? 'The registry would refuse this schema:' : 'The schema is compatible. Nothing was registered.'}
      ${reasons.length > 0 && html`<ul class="mb-0">${reasons.map((reason) => html`<li>${reason}</li>`)}</ul>`}
    </div>`;
}

export function SchemaForm({ subject, base, close }) {
  const [verdict, load, discard] = usePreview();
  const request = (fields) => ({ ...fields, subject: subject ?? fields.subject.trim() });
  async function register(fields) {
    discard();
    const sent = request(fields);
    const { id, version } = await post('subject/register', sent);
    close();
    go('subject', { subject: sent.subject, version });
    announce('changed', `The schema is registered${version ? ` as version ${version}` : ''}, with id ${id}.`);
  }
  return html`
    <${Form} action="Register" submit=${register} others=${{ 'Check compatibility': (fields) => load(post('subject/check', request(fields))) }} onInput=${discard}>
      ${!subject && html`<${Field} half label="Subject" name="subject" placeholder="orders-value" required />`}
      <${Field} half label="Format" name="type" options=${Object.fromEntries(TYPES)} initial=${base?.type} />
      <${Field} label="Schema" name="schema" rows="9" initial=${base && editableText(base)} required />
      <${Field} label="References" name="references" rows="2" hint="One name=subject:version on each line."
        initial=${base?.references.map((link) => `${link.name}=${link.subject}:${link.version}`).join('\n')} />
      ${verdict && html`<${Verdict} reasons=${verdict.reasons} />`}
    <//>`;
}
