package client

// This file keeps the names of release 0.1 for the programs that use them.

// FitsFrame tells whether another item fits into a frame that holds n items of size bytes in all.
//
// Deprecated: package calls fills the frames.
func FitsFrame(n, size int) bool { return n < MaxSessionCalls && size < maxFrameItems }
