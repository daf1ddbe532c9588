// Package admin is the directory's admin API: the province's stewards use it from the pages of the centre's node or
// from their own machines.
//
// They send the requests of a server's admin socket over the link. The server first checks who asks. It reads the
// body only if that person's role allows the request. A change of the public tables is an [Order]. It is stored as a
// proposal, and comes into force when a second steward approves it. Package state checks both steps. Where the
// security policy asks for two operators, the server makes a proposal of a request: see [Operation].
//
// A shell on a server needs no second steward. The history gets a line for each change made there, without any secret.
// The kernel names the user; the command itself names who signed in before sudo. A refused command leaves no line.
// While the directory has no majority, up to 5,000 lines wait on that server's disk.
package admin
