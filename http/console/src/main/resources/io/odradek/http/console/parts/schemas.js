// The list of subjects, and the names and links of schemas.
import { amend, href, html, useApi } from '../core.js';
import { count } from './format.js';
import { Switch } from './forms.js';
import { List, Loaded, badge } from './widgets.js';

export const TYPES = new Map([['AVRO', 'Avro'], ['PROTOBUF', 'Protobuf'], ['JSON', 'JSON Schema']]);
const REFRESH_MS = 30_000;

export const typeName = (type) => TYPES.get(type) ?? type;

export const versionLink = ({ subject, version }) => html`<a href=${href('subject', { subject, version })}>${subject}, version ${version}</a>`;

/** A GUID is shortened to its first group. */
export const schemaBadge = ({ type, id }) => badge('secondary', `${typeName(type)} ${id.slice(0, 13).replace(/(.)-.*/, '$1…')}`);

export const schemaOrigin = (schema) => html`${typeName(schema.type)}, schema id ${schema.id}${schema.subject && html`: ${versionLink(schema)}`}`;

const COLUMNS = [
  { title: 'Subject', look: 'name whole', cell: ({ subject }) => html`<a href=${href('subject', { subject })}>${subject}</a>` },
  { title: 'Format', cell: ({ type }) => (type ? badge('secondary', typeName(type)) : '–') },
  { title: 'Latest version', look: 'figure', cell: ({ version }) => count(version) },
  { title: 'Schema id', look: 'figure', cell: ({ id }) => id ?? '–' },
];

export const Subjects = ({ at, empty }) => html`
  <${Loaded} from=${useApi('schemas', at, REFRESH_MS)}>${(data) => html`
    <${List} stacked data=${data} columns=${COLUMNS} id=${(row) => row.subject} filter="Filter subjects" empty=${empty}>
      <${Switch} label="With deleted" on=${at.deleted} set=${(on) => amend({ deleted: on || null, page: null })} />
    <//>`}
  <//>`;
