// Package https manages TLS certificates: it gets, stores and renews those of a node's pages.
//
// A browser is shown the first of these that is valid for the name or address that it asks for:
//
//  1. a certificate in a file that the office has named;
//  2. one from an ACME authority (RFC 8555), proved by TLS-ALPN-01 (RFC 8737);
//  3. one from the province's own authority, which also names the machine's private addresses;
//  4. a self-signed one, at which browsers warn.
//
// Each key is made here and never leaves. Certificates are read from the disk at the start, and no handshake waits for
// anybody outside, so the pages are served with the line cut.
//
// Browsers come to the node's own port, or through the province: see [Passage]. ACME's proof comes the same way.
package https
