// Package rpc multiplexes remote calls: it carries many calls and their answers on one stream.
//
// The caller numbers each call and notes it in [Pending]; answers may come in any order. On both sides a [Sender]
// packs whatever is waiting into as few frames as possible, and [Receive] reads the other side's frames.
//
// The package defines no bytes: each protocol brings its own frames and bounds. It neither dials nor repeats a call.
// When a stream breaks, the caller does not know which of its pending calls have arrived.
package rpc
