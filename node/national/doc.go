// Package national is the client of the National Public Service Portal's adapter. The store and the queue are in
// [motcua/node/bridge].
//
// Every value on the wire is text. A number or a truth value is read as its text, and the case of a name is ignored.
//
// A call ends in one of three ways. It succeeds, or the portal refuses it with a [Refusal], or it fails with another
// error. After another error the call may have taken effect, or may still do so.
package national
