// Package steward is the directory's admin API: the province's stewards use it from the pages of the centre's node or
// from their own machines.
//
// They send the requests of a server's admin socket over the link. The server first checks who asks. It reads the
// body only if that person's role allows the request. A change of the public tables is an [Order]. It is stored as a
// proposal, and comes into force when a second steward approves it. Package state checks both steps.
package steward
