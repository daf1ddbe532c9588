// Package gossip handles peer discovery: it tells nodes who is up, at which address, and with which edition. It uses
// the link's socket. Only this package imports memberlist (SWIM; Das, Gupta and Motivala 2002).
//
// Gossip gives hints only, and nothing depends on them. A hint wakes the outbox, suggests an address to the link, or
// makes a node ask a peer for a newer edition. That edition is then verified by its own signatures.
//
// Packets are encrypted and authenticated with one key of the province, so strangers can neither read nor send them.
// A member that lies can only waste time. Full exchanges run over the link's streams.
//
// An idle member sends no more among 172 members than among 17. But every member passes on every piece of news, and a
// start or an edition is news from each of them: 172 members then send 7 KB a second each, for about half a minute.
//
// After a power cut across the province, every member takes all others for dead. So missing members are joined again
// every half minute.
package gossip
