// Encrypts, signs and sends pushes with web-push. Arguments: the number of pushes, and a subscription's endpoint.
// The library's own transport needs TLS. Its requests go over plain HTTP/2 instead, as those of Actors do here.
import { createECDH, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:http2';
import { generateRequestDetails, generateVAPIDKeys } from 'web-push';
import { printWarmCost } from './measure.mjs';

const concurrentRequests = 256;
const pushes = Number(process.argv[2]);
const endpoint = new URL(process.argv[3]);
const keys = {
  p256dh: createECDH('prime256v1').generateKeys('base64url'),
  auth: randomBytes(16).toString('base64url'),
};
const options = { vapidDetails: { subject: 'mailto:it@example.org', ...generateVAPIDKeys() } };

// Actors pads the benchmark's message to this size.
const payload = Buffer.alloc(512);
const session = connect(endpoint.origin);

async function push() {
  const { method, headers, body } = generateRequestDetails({ endpoint: endpoint.href, keys }, payload, options);
  const request = session.request({ ':method': method, ':path': endpoint.pathname, ...headers });
  request.end(body).resume();
  const [response] = await once(request, 'response');
  if (response[':status'] !== 201) throw new Error(`The push service answered ${response[':status']}.`);
}

await printWarmCost(pushes, async () => {
  let remaining = pushes;
  const senders = Array.from({ length: concurrentRequests }, async () => {
    while (remaining-- > 0) await push();
  });
  await Promise.all(senders);
});
session.close();
