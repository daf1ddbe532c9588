// Package message defines the messages between offices: the kinds of parcel content, their encoding, and the reasons
// to refuse one. Kinds and keys are append-only. It neither seals nor carries a parcel.
package message
