package bench

// This file keeps the names of release 0.1 for the programs that use them.

// Spec returns the settings of the line, with the size of its queue.
//
// Deprecated: keep the LineSpec that [NewWire] was given, and set its Queue.
func (w *Wire) Spec() LineSpec { return w.spec }
