// Package provision provisions offices from a directory server, so that they need no setting up.
//
//   - It hands enrolled nodes the secrets that the published settings refer to, and no others.
//   - It is the province's certificate authority. A node gets the name of its own portal, and private addresses.
//   - It passes a browser's TLS connection on to the office whose name the browser asks for, through the connection
//     that the node keeps. The office's key stays in the office: the gateway sees the name and the visitor's address.
//
// # Names
//
// Each node declares the address of its own portal. So a name belongs to the first office that claims it, for as long
// as that office's portal has it and its key is not revoked. Nobody can claim the province's one address.
package provision
