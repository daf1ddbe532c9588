// Package transport handles network connections: it carries streams and small packets between names over one UDP
// socket. Streams use QUIC (RFC 9000) with mutual TLS 1.3. Gossip uses bare datagrams on the same socket. Only this
// package imports quic-go and yamux.
//
// A [Transport] has four parts. The dialer makes connections, the acceptor admits them and serves their streams, the
// pool holds them, and the laneTable holds their lanes.
//
// # Who is at the other end
//
// Both sides present a certificate; only its key counts. The side that dials goes on only if the
// [replication.Resolver] binds that key to the name it dialled. The other side looks the key up. A known peer may use
// every protocol. A stranger may use only those open to [Anyone], such as enrolment. A peer with a revoked key is
// told so and disconnected. The key is checked again for every stream. [Transport.Recheck] checks all open connections
// after the resolver has changed.
//
// # Streams
//
// One connection per peer carries many streams. It opens when it is first needed. A stream begins with the name and
// version of its protocol ("parcel/1"). The peer agrees, or says why not: see [Refused]. A message is a four-byte
// length and a wire-encoded value. A stream is also a [net.Conn].
//
// # Where UDP is blocked
//
// The same streams run over TCP at the same port number, with TLS 1.3 and the same keys, multiplexed by yamux. A dial
// starts with UDP, and tries TCP as well half a second later. While handshakes are slow, it waits up to two seconds
// for that. If TCP opens first, UDP gets as long again as TCP took. The link remembers which way worked. While a
// connection uses TCP, the link tries UDP every few minutes. Once UDP works, new streams use it.
//
// # Where a peer cannot be dialled
//
// Both sides can open streams on a connection, and [Transport.Stay] keeps some connections open. A machine behind NAT
// is reached through those. If two machines cannot reach each other, a third that is connected to both can join them
// ([Transport.Splice]). It only passes on the bytes of their TLS connection.
//
// # Strangers
//
// Handshakes are limited in time and in number, both in total and per address. When there are too many, a caller must
// first prove its address. A stranger learns only our public key. It gets few streams and little memory, for a short
// time.
//
// # Lanes
//
// QUIC takes every loss for congestion. So on a long or lossy line, the streams of [Transport.BeginBulk] use a lane:
// packets of package datagram on the same socket, sealed with keys from the same handshake. Both ends say in the
// handshake that they know lanes. A lane follows its peer to a new address once the peer has answered from there. If
// the connection times out, the lane lives on while it has streams. The memory of lanes is limited per peer and in
// total. All bulk keeps to the [Ceilings], with or without a lane.
//
// # Limits
//
// It does not repeat what was sent on a broken stream: the sender does, and makes sure that a repeat is harmless. It
// cannot tell a cut line from a dead peer. Bare packets may be lost or reordered, and are not encrypted: gossip
// encrypts its own.
package transport
