// @kafkajs/confluent-schema-registry. The arguments and the output are described in ../README.md.
const assert = require('node:assert/strict')
const { SchemaRegistry, COMPATIBILITY } = require('@kafkajs/confluent-schema-registry')
const { url, records, orderSchemas, send, run } = require('./program')

// A client with empty caches.
const client = () => new SchemaRegistry({ host: url })

async function writeOrders (kind) {
  const type = kind.toUpperCase()
  const topic = `${kind}.kafkajs`
  const subject = `${topic}-value`
  const schemas = orderSchemas(kind)
  const register = (version, options) => client().register({ type, ...schemas.order(version) }, { subject, ...options })
  const customer = await client().register({ type, ...schemas.customer }, { subject: schemas.subject })
  assert.equal(await client().getRegistryIdBySchema(schemas.subject, { type, ...schemas.customer }), customer.id)

  const first = await register(1)
  await send(topic, 'v1', await client().encode(first.id, records.v1))
  await register(2)
  await assert.rejects(register('incompatible'), { status: 409 })
  await assert.rejects(register(2, { compatibility: COMPATIBILITY.FULL }), /FULL != BACKWARD/)
  const latest = await client().encode(await client().getLatestSchemaId(subject), records.v2)
  await send(topic, 'v2', latest)
  assert.equal(await client().getRegistryId(subject, 1), first.id)
  if (kind === 'protobuf') {
    // This client omits the message path, without which no other client can read a record.
    await assert.rejects(send('protobuf.refused', 'v2', await client().encode((await register(2, { subject: 'protobuf.refused-value' })).id, records.v2)),
      error => (error.cause ?? error).type === 'INVALID_RECORD')
  }
}

async function api () {
  const schema = { type: 'record', name: 'Api', namespace: 'kafkajs', fields: [{ name: 'count', type: 'int' }] }
  const subject = 'kafkajs.Api'
  const { id } = await client().register(schema, { compatibility: COMPATIBILITY.FULL })
  const { Subject } = client().api
  assert.equal((await Subject.config({ subject })).data().compatibilityLevel, 'FULL')
  assert.ok((await Subject.all()).data().includes(subject))
  assert.equal((await client().getSchema(id)).name, subject)
  const changed = { ...schema, fields: [] }
  assert.deepEqual((await Subject.compatible({ subject, body: { schema: JSON.stringify(changed) } })).data(), { is_compatible: false })
  await assert.rejects(client().getRegistryIdBySchema(subject, changed), /not found/)
  await assert.rejects(client().getSchema(999999), { status: 404 })
}

const reader = client()
run('kafkajs', [[writeOrders, 'avro'], [writeOrders, 'protobuf'], [writeOrders, 'json'], [api]], (_, message) => reader.decode(message.value))
