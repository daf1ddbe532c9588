// Package follow synchronises a node's copy of the directory.
//
// A [Follower] waits at a directory server for the next edition, and has it within a second. When no server is in
// reach, it takes editions from other nodes. It also hands its own edition to nodes that ask. Package replica checks
// the signatures of every edition, so the follower need not trust whoever brings one.
//
// It fetches retired versions in the same way, from a server or another node, and hands out those that it has.
//
// Two signed editions that contradict each other are evidence against the directory. The follower keeps both as files
// and logs an error.
//
// The package does not know what a node does with an edition: it calls [Config.Installed].
package follow
