// Package signer is the signing service that runs beside a node, and the node's client of it.
//
// The keys that the law recognises are on a token (PKCS #11) or at the province's signing service. A token's driver is
// a C library, which a static program cannot load and which should not share memory with dossiers. So the program
// motcua-signer loads it, and answers on a Unix socket:
//
//	POST /v1/keys   the certificates and pictures of the keys
//	POST /v1/ready  whether a key could sign
//	POST /v1/sign   signs one SHA-256 digest
//	POST /v1/stamp  passes a request to the time-stamping service (RFC 3161)
//
// # What it promises
//
//   - No private key and no document passes through here: only digests and signatures.
//   - An official's key signs only for that official's account and with that official's PIN. The PIN is never kept.
//   - A certificate is checked before its key is used, and a signature is checked before it is handed out.
//
// Whoever may open the socket can use the office's key. The socket's group is the node's alone.
package signer
