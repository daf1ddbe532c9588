// Package customer is the customer register: it knows the persons and organisations that an office has dealt with, and
// links them to accounts.
//
// The [Register] stores no person. It reads the office's dossiers, so it moves, is backed up and comes back with them.
// It tells what a counter has checked from what was only declared.
//
// Anybody can register an account under any identity number, so that number alone opens no dossier. [Links.Confirm]
// opens them: a person shows the identity card at a desk and names the account. Each dossier that a counter received
// under that number and name then gets a signed event that puts it into the account.
//
// The desk's office tells the other offices only a [ledger.Hint], which names nobody. They keep it. An office that has
// a dossier with this hint, or receives one later, asks back with the digest of number and name. It gets the account,
// and links its own dossiers once the proof has passed its [motcua/directory.Wait].
//
// Two things are not hidden. An office that knows somebody's number and name can learn which desk has confirmed that
// person. And if two persons share a hint, the desk's office sees the digest of the other person.
package customer
