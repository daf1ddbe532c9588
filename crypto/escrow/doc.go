// Package escrow handles key escrow: it holds the province's key for backups. Nodes seal their backups to it. When a
// node is lost, several officials together can open its backup. No official can do so alone.
//
// # The key
//
// The private key (X-Wing) is made once and split into n shares. Any k shares restore it (Shamir 1979, by circl). The
// whole private key is never stored.
//
// The public key is a [Key], signed by the province's recovery key. Every machine knows the recovery key from the
// genesis, so nobody can replace a Key on its way. A Key with a higher number replaces an earlier one.
//
// # Opening a backup
//
// The new machine writes a [Request], with the sealed data key and its own public keys. Officials bring k shares and
// make an [Answer]: the data key, sealed to that machine. The private key never leaves the officials' computer, and
// the backup never reaches it.
//
// # Limits
//
// It cannot tell whether a request is honest: the officials compare the machine's key with the directory's. It
// detects an altered share, but can name that share only if it was mistyped.
package escrow
