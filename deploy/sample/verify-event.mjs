// Checks the proofs of events with nothing but Node.js: the P-256 half of the signature.
// See ../manual/integration/events.md.
// Usage: node verify-event.mjs KEY, where KEY is the office's public key in base64. Standard input has one event a
// line, as the API gives them.
import { createHash, createPublicKey, verify } from 'node:crypto';
import { createInterface } from 'node:readline';

const bytes = (base64 = '') => Buffer.from(base64, 'base64');
const hash = (name, ...parts) => createHash(name).update(Buffer.concat(parts.map((p) => Buffer.from(p)))).digest();

// root climbs from an event to the root of the tree of all events under its signature (RFC 9162, 2.1.3.2).
function root(event) {
  let node = hash('sha256', [0], bytes(event.proofbody));
  let index = event.proofindex ?? 0, last = event.proofsize - 1;
  for (let path = bytes(event.proofpath); path.length > 0; path = path.subarray(32), index >>= 1, last >>= 1) {
    while (index === last && index > 0 && index % 2 === 0) index = last >>= 1;
    const sibling = path.subarray(0, 32);
    node = index % 2 ? hash('sha256', [1], sibling, node) : hash('sha256', [1], node, sibling);
  }
  return node;
}

// verified returns what the office has signed. Use that, and not the event around it.
function verified(event, point) {
  const [x, y] = [point.subarray(1, 33), point.subarray(33, 65)].map((n) => n.toString('base64url'));
  const key = createPublicKey({ format: 'jwk', key: { kty: 'EC', crv: 'P-256', x, y } });
  const size = Buffer.alloc(4);
  size.writeUInt32BE(event.proofsize);
  const message = hash('sha512', 'motcua signed v1\nmotcua cloudevent v1\0', size, root(event));
  if (!verify('sha256', message, { key, dsaEncoding: 'ieee-p1363' }, bytes(event.proofsignature).subarray(0, 64))) {
    throw new Error('the event is not as the office signed it');
  }
  return JSON.parse(bytes(event.proofbody));
}

for await (const line of createInterface({ input: process.stdin })) {
  console.log(verified(JSON.parse(line), bytes(process.argv[2])).id);
}
