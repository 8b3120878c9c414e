import { html } from '../core.js';
import { Opens } from '../parts/forms.js';
import { SchemaForm } from '../parts/schema-form.js';
import { Subjects } from '../parts/schemas.js';
import { Head } from '../parts/widgets.js';

export default ({ at }) => html`
  <${Head} title="Schemas" note="The subjects of the schema registry">
    <${Opens} large label="Register schema">${(close) => html`<${SchemaForm} close=${close} />`}<//>
  <//>
  <${Subjects} at=${at} empty="There is no subject that you may see." />`;
