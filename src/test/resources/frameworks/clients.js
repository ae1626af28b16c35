// Node's clients. The argument names a function.
const {once} = require('events');
const {readFileSync} = require('fs');

const env = process.env;

async function expect(name, expected, action) {
  const result = await action().then(actual => actual === expected ? 'ok' : `returned ${actual}`, error => error.message);
  console.log(`RESULT ${name}: ${result}`);
}

async function bullmq() {
  const {Queue, QueueEvents, Worker} = require('bullmq');
  const options = {
    prefix: env.CACHE_KEY_PREFIX + 'bull',
    connection: {
      host: env.CACHE_HOST,
      port: Number(env.CACHE_PORT),
      username: env.CACHE_USERNAME,
      password: env.CACHE_PASSWORD,
      tls: {ca: readFileSync(env.CACHE_CA_FILE)},
    },
  };
  const queue = new Queue('jobs', options);
  const events = new QueueEvents('jobs', options);
  const worker = new Worker('jobs', async job => job.name === 'good' ? 7 : Promise.reject(new Error('bad job')), options);
  await Promise.all([events.waitUntilReady(), once(worker, 'ready')]);
  const run = async name => (await queue.add(name, {}, {attempts: 2})).waitUntilFinished(events, 60000);
  await expect('job', 7, () => run('good'));
  await expect('failed job', 'bad job', () => run('bad').catch(error => error.message));
  await expect('workers', 1, async () => (await queue.getWorkers()).length);
}

async function kafkajs() {
  const {Kafka} = require('kafkajs');
  const kafka = new Kafka({
    brokers: [env.KAFKA_ADDRESS],
    connectionTimeout: 30000,
    ssl: {ca: readFileSync(env.KAFKA_CA_FILE)},
    sasl: {mechanism: env.KAFKA_SASL_MECHANISM, username: env.KAFKA_USERNAME, password: env.KAFKA_PASSWORD},
  });
  const topic = env.APPLICATION + '.events';
  const [admin, producer, consumer] = [kafka.admin(), kafka.producer(), kafka.consumer({groupId: env.KAFKA_GROUP_ID})];
  await Promise.all([admin, producer, consumer].map(client => client.connect()));
  const send = async to => (await producer.send({topic: to, messages: [{value: 'first'}]}))[0].errorCode;
  await expect('create', true, () => admin.createTopics({topics: [{topic, numPartitions: 1}], waitForLeaders: false}));
  while (!(await admin.listTopics()).includes(topic)) {
    await new Promise(resolve => setTimeout(resolve, 500));
  }
  await expect('produce', 0, () => send(topic));
  await consumer.subscribe({topic, fromBeginning: true});
  await expect('consume', 'first', () => new Promise(resolve => consumer.run({eachMessage: async ({message}) => resolve(`${message.value}`)})));
  await expect('other topic', 0, () => send('payments'));
}

async function pg() {
  const {Client} = require('pg');
  const show = async (setting, connectionString, options) => {
    const client = new Client({connectionString, ...options});
    await client.connect();
    return (await client.query('SELECT current_setting($1) AS value', [setting])).rows[0].value;
  };
  const owner = env.APPLICATION + ':owner';
  const timeout = {statement_timeout: 5000};
  await expect('pooled', owner, () => show('role', env.DB_URL_WITH_CREDENTIALS));
  await expect('direct timeout', '5s', () => show('statement_timeout', env.DB_DIRECT_URL_WITH_CREDENTIALS, timeout));
  await expect('pooled timeout', '5s', () => show('statement_timeout', env.DB_URL_WITH_CREDENTIALS, timeout));
  await expect('URL for libpq', owner, () => show('role', env.DB_DIRECT_URL, {user: env.DB_USERNAME, password: env.DB_PASSWORD}));
}

({bullmq, kafkajs, pg})[process.argv[2]]().then(() => process.exit(0));
