// The form that produces one record.
import { announce, html, post } from '../core.js';
import { count } from './format.js';
import { Field, Form } from './forms.js';
import { FORMATS } from './payload.js';

export function Produce({ topic, close }) {
  async function send(fields) {
    const { partition, offset } = await post('produce', { topic, ...fields });
    announce('changed', `Written to partition ${partition} at offset ${count(offset)}.`);
    close();
  }
  return html`
    <${Form} action="Send" submit=${send}>
      <${Field} half label="Key" name="key" placeholder="None" />
      <${Field} half label="Key as" name="keyAs" options=${FORMATS} />
      <${Field} label="Value" name="value" rows="6" />
      <${Field} half label="Value as" name="valueAs" options=${{ ...FORMATS, null: 'Null (tombstone)' }} />
      <${Field} half label="Partition" name="partition" inputmode="numeric" placeholder="By key" />
      <${Field} label="Headers" name="headers" rows="2" hint="One name=value on each line." />
      <${Field} half label="Headers as" name="headerAs" options=${FORMATS} />
    <//>`;
}
