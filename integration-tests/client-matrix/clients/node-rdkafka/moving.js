// An application that is never restarted: moving.js BOOTSTRAP TOPIC
// It writes numbers until its input ends, reads them in a group, and prints "acknowledged N", "read N" or "failed: WHY".
const Kafka = require('node-rdkafka')

const [bootstrap, topic] = process.argv.slice(2)
const common = { 'bootstrap.servers': bootstrap }
const fail = (error) => console.log(`failed: ${error.message}`)

const producer = new Kafka.Producer({ ...common, 'enable.idempotence': true, dr_msg_cb: true })
producer.setPollInterval(20)
producer.on('delivery-report', (error, report) => error ? fail(error) : console.log(`acknowledged ${report.value}`))
producer.on('ready', () => {
  let next = 0
  const writing = setInterval(() => producer.produce(topic, null, Buffer.from(String(next++))), 10)
  process.stdin.resume().on('end', () => {
    clearInterval(writing)
    producer.flush(60000, (error) => error ? fail(error) : console.log(`sent ${next}`))
  })
})
producer.connect()

const consumer = new Kafka.KafkaConsumer(
  { ...common, 'group.id': topic, 'auto.commit.interval.ms': 200, 'session.timeout.ms': 6000, 'heartbeat.interval.ms': 500 },
  { 'auto.offset.reset': 'earliest' }
)
consumer.on('data', (record) => console.log(`read ${record.value}`))
consumer.on('ready', () => {
  consumer.subscribe([topic])
  consumer.consume()
})
consumer.connect()
