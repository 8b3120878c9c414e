// What the two JavaScript programs share: arguments, output and KafkaJS. See ../README.md.
const assert = require('node:assert/strict')
const fs = require('node:fs')
const path = require('node:path')
const { Kafka, Partitioners, logLevel } = require('kafkajs')

const [step, bootstrap, url, descriptors, ...topics] = process.argv.slice(2)
const kafka = new Kafka({ brokers: bootstrap.split(','), logLevel: logLevel.NOTHING })
const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner })
const schemaFile = name => fs.readFileSync(path.join(__dirname, '../schemas', name), 'utf8')
const records = JSON.parse(schemaFile('records.json'))
const recordOf = key => records[key.split(' ')[0]]

// The subject and the schema of the customer, and a function from a version to the order that refers to it.
function orderSchemas (kind) {
  const [suffix, name] = { avro: ['avsc', 'shop.Customer'], json: ['json', 'customer.json'], protobuf: ['proto', 'shop/customer.proto'] }[kind]
  const subject = kind === 'protobuf' ? name : `${kind}-customer`
  return {
    subject,
    customer: { schema: schemaFile(kind === 'protobuf' ? `${kind}/${name}` : `${kind}/customer.${suffix}`) },
    order: version => ({ schema: schemaFile(`${kind}/order-${version}.${suffix}`), references: [{ name, subject, version: 1 }] })
  }
}

async function send (topic, key, value, headers) {
  await producer.send({ topic, messages: [{ key, value, headers }] })
  console.log(['wrote', topic, key].join('\t'))
}

// A failed check does not stop the others.
async function write (checks) {
  await producer.connect()
  for (const [check, ...args] of checks) {
    await check(...args).catch(error => {
      console.error(check.name, args, error)
      process.exitCode = 1
    })
  }
  await producer.disconnect()
}

async function read (groupId, decode) {
  const consumer = kafka.consumer({ groupId, maxWaitTimeInMs: 50 })
  const admin = kafka.admin()
  await Promise.all([consumer.connect(), admin.connect()])
  let remaining = 0
  for (const topic of topics) remaining += Number((await admin.fetchTopicOffsets(topic))[0].high)
  await consumer.subscribe({ topics, fromBeginning: true })
  await new Promise((resolve, reject) => consumer.run({
    autoCommit: false,
    eachMessage: async ({ topic, message }) => {
      const key = message.key.toString()
      try {
        assert.deepEqual(JSON.parse(JSON.stringify(await decode(topic, message))), recordOf(key))
        console.log(['read', topic, key].join('\t'))
      } catch (error) {
        console.log(['unreadable', topic, key, JSON.stringify(error.message)].join('\t'))
      }
      if (--remaining === 0) resolve()
    }
  }).catch(reject))
  await Promise.all([consumer.disconnect(), admin.disconnect()])
}

const run = (name, checks, decode) => step === 'write' ? write(checks) : read(name, decode)

module.exports = { url, descriptors, records, recordOf, orderSchemas, send, run }
