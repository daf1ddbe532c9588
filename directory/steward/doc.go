// Package steward is how the people of the province ask the directory: from the pages of the centre's node, or from a
// machine of their own.
//
// They put the requests of a server's admin socket, over the link. The server first learns who asks, and reads a body
// only from somebody whose role has that request. A change of the public tables is an [Order]. It is stored as a
// proposal, and comes into force when a second steward approves it; package state judges both.
package steward
