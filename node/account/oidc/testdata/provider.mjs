// Runs oidc-provider on the loopback, and prints its issuer: provider.mjs LIBRARY CALLBACK SECRET
// It has the paths and claims of the national preset beside the standard ones, and it demands PKCE.
// A client is named ALGORITHM-METHOD: how its ID tokens are signed, and how it must show its secret.
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';

const [library, callback, secret] = process.argv.slice(2);
const { Provider } = await import(library);

const server = createServer().listen(0, '127.0.0.1');
await once(server, 'listening');
const issuer = `http://127.0.0.1:${server.address().port}`;

const key = (type, options) => generateKeyPairSync(type, options).privateKey.export({ format: 'jwk' });
const client = (algorithm, method) => ({
  client_id: `${algorithm}-${method}`,
  client_secret: secret,
  redirect_uris: [callback],
  id_token_signed_response_alg: algorithm,
  token_endpoint_auth_method: `client_secret_${method}`,
});

// Whoever signs in gives an identity number as the login.
const person = (number) => ({
  sub: number,
  name: 'Lê Thị Hường', identity_number: number,
  HoVaTen: 'Lê Thị Hường', SoDinhDanh: number, LoaiTaiKhoan: '1', TechID: `tech-${number}`, loAs: 'LoA2',
});

const provider = new Provider(issuer, {
  clients: ['RS256', 'ES256', 'PS256'].flatMap((algorithm) => [client(algorithm, 'basic'), client(algorithm, 'post')]),
  jwks: { keys: [key('rsa', { modulusLength: 2048 }), key('ec', { namedCurve: 'P-256' })] },
  pkce: { required: () => true },
  routes: { authorization: '/oauth2/authorize', token: '/oauth2/token', userinfo: '/oauth2/userinfo', jwks: '/keys' },
  claims: {
    openid: ['sub', 'HoVaTen', 'SoDinhDanh', 'LoaiTaiKhoan', 'TechID', 'loAs'],
    profile: ['name', 'identity_number'],
  },
  findAccount: (_, number) => ({ accountId: number, claims: () => person(number) }),
  ttl: { AuthorizationCode: 600 }, // for a busy machine
});
server.on('request', provider.callback());

// The library prints its notices with console.info. The test reads only the issuer, and ends this by closing its input.
console.info = console.error;
console.log(issuer);
process.stdin.on('end', () => process.exit()).resume();
