// Package national speaks with the adapter of the National Public Service Portal. It knows no store and no queue:
// those are in [motcua/node/bridge]. deploy/manual/province/national-portal.md says which services are known from
// public sources, and which are assumed.
//
// Every value on the wire is text. A number or a truth value is read as its text, and the case of a name is ignored.
//
// A call ends in one of three ways. It is done; or the nation says no, with a [Refusal]; or the error is any other,
// and the call may have taken effect, or may still do so.
package national
