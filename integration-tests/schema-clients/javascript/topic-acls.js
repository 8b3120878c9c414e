// Serializes as a topic's producer and deserializes as its consumer, with both registry clients.
// Arguments: URL PASSWORD. The users "writer" and "reader" have ACLs only on the topics "kafkajs" and "confluent".
const assert = require('node:assert/strict')
const { SchemaRegistry, SchemaType } = require('@kafkajs/confluent-schema-registry')
const { AvroDeserializer, AvroSerializer, SchemaRegistryClient, SerdeType } = require('@confluentinc/schemaregistry')

const [url, password] = process.argv.slice(2)
const order = (type) => JSON.stringify({ type: 'record', name: 'Order', namespace: 'shop', fields: [{ name: 'item', type }] })

function confluent (user) {
  const basicAuthCredentials = { credentialsSource: 'USER_INFO', userInfo: `${user}:${password}` }
  return new SchemaRegistryClient({ baseURLs: [url], basicAuthCredentials })
}

async function withKafkaJs () {
  const client = (username) => new SchemaRegistry({ host: url, auth: { username, password } })
  const schema = { type: SchemaType.AVRO, schema: order('string') }
  const { id } = await client('writer').register(schema, { subject: 'kafkajs-value' })
  const decoded = await client('reader').decode(await client('writer').encode(id, { item: 'wool' }))
  assert.equal(decoded.item, 'wool')
  await assert.rejects(client('reader').register(schema, { subject: 'kafkajs-value' }), { status: 403 })
}

// The test has registered the subject "item", on which neither user has an ACL, and a schema that refers to it.
async function withConfluent () {
  const serializer = new AvroSerializer(confluent('writer'), SerdeType.VALUE, { useLatestVersion: true })
  const bytes = await serializer.serialize('confluent', { item: 'SILK' })
  const decoded = await new AvroDeserializer(confluent('reader'), SerdeType.VALUE, {}).deserialize('confluent', bytes)
  assert.equal(decoded.item, 'SILK')
}

withKafkaJs()
  .then(withConfluent)
  .catch((error) => {
    console.error(error)
    process.exitCode = 1
  })
