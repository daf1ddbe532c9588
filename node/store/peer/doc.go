// Package peer handles remote queries: the protocol by which one office asks another about a dossier, and its client.
// A person waits for each answer, so no query is stored or retried. What must arrive is sent as a parcel.
package peer
