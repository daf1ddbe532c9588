// Package spool spools parcels on disk: it keeps the encrypted chunks of outgoing ones until they are settled, and of
// incoming ones until they are taken. It also packs content into a parcel, and opens a parcel's content.
//
// # What is on disk
//
//	out/ID            the chunks of a parcel to send, one after the other
//	out/small-N       those of many small parcels to send, removed when the last of them is dropped
//	out/tmp-*         a parcel being made: a crash leaves it, Sweep removes it
//	in/SENDER/ID      chunks received so far of a parcel that is not small, each at its place
//
// Everything is ciphertext: a stolen disk yields sizes, dates and who wrote to whom. ID is the parcel's, SENDER a
// digest of the sender's name.
//
// # What it promises
//
// When Pack returns, the chunks are durable. If the caller crashes before it commits the parcel to its outbox, Sweep
// removes them.
//
// The spool keeps no list of the chunks that have arrived. It hashes what the disk holds, so its answer is right
// after any crash. It syncs from time to time, so a broken transfer resumes near where it stopped.
//
// Each sender may fill only a share of the disk, and a reserve always stays free.
package spool
