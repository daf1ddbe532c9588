// Package probe runs connectivity checks: it has each adapter try its outside system, and reports what they find.
//
// A probe makes only harmless calls. It issues, signs, pays and sends nothing. What it says holds no secret and no
// personal data, for the report is meant to be sent to others. So it quotes codes and the names of fields of an
// answer, never their values.
package probe

import "context"

// Verdict is how one check came out.
type Verdict string

const (
	Agrees  Verdict = "agrees"  // the system answered as the adapter expects
	Differs Verdict = "differs" // it answered in another way, or refused the credentials
	Silent  Verdict = "silent"  // it could not be reached
	Untried Verdict = "untried" // no harmless call shows this
)

// Finding is the result of one check, in plain English.
type Finding struct {
	Check   string  `json:"check"` // what was tried: "signing in"
	Verdict Verdict `json:"verdict"`
	Says    string  `json:"says,omitempty"`   // what came back
	Remedy  string  `json:"remedy,omitempty"` // what to do, where it does not agree
}

// System is an outside system that an office can configure.
type System struct {
	Name string // what it is for, and whose it is: "receipts (VNPT)"
	// Try is nil where the system is not configured. It has [Patience] for all its calls.
	Try     func(context.Context) []Finding
	Command string   // that configures it: "motcua node receipts"
	Secrets []string // the passwords and tokens themselves; the report strikes them out, should Try quote one
}
