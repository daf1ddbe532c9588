// Package datagram is a transport protocol for long lines that lose packets: it moves streams of bytes. TCP and QUIC
// are slow on such a line, because they take every loss for congestion.
//
// # What it promises
//
// A [Endpoint] is one end of a connection. It is a state machine that turns times and events into packets. It has no
// clock, socket or goroutine.
//
// The other end reads every byte of a stream once and in order, or the line ends with [ErrSilent]. Packets may be
// lost, repeated, delayed or reordered. They cannot be forged, because [Keys] seal them. A peer can make us hold at
// most [MaxStreams] streams of [Window] bytes in each direction.
//
// # Speed
//
// Each packet has a number. The receiver acknowledges ranges of numbers many times per round trip. The sender repeats
// missing bytes in new packets.
//
// Delay, not loss, decides how much may be under way. A sender that is alone keeps a few packets waiting in the
// narrowest queue, and so fills the line at any rate of loss. If others keep that queue full, it takes its share as
// TCP CUBIC does (RFC 9438), and checks every minute whether they have gone. It also slows down when loss grows with
// its rate. See [throttle].
//
// # Dark lines
//
// A line is dark when nothing comes back. Each end then sends only one small packet a second. When a packet gets
// through, the line resumes at its earlier rate. After [Patience] it gives up.
//
// # Limits
//
// It agrees on no keys and knows no addresses: package transport does that.
package datagram
