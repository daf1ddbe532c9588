// Package national is the client of the National Public Service Portal, and reads what the Portal pushes. The store
// and the queue are in [motcua/node/bridge].
//
// A province reaches the Portal on one of two roads. The adapter takes every call at two addresses, with a session and
// the name of a service. A local front of the adapter has an address for each operation, takes bare arrays, and cannot
// look a dossier up. The manual's page on the Portal says what each format rests on.
//
// Every value on the wire is text. A number or a truth value is read as its text, and the case of a name is ignored.
//
// A call ends in one of three ways. It succeeds, or the portal refuses it with a [Refusal], or it fails with another
// error. After another error the call may have taken effect, or may still do so.
package national
