// Package counter handles walk-in intake: it receives people who come with paper and without an account.
//
// A [Visit] is what the officer has seen and typed. [Reception.Receive] makes a signed submission of it, and commits
// with it everything that happens while the person stands there:
//
//	complete             Accepted  Charged  Paid
//	for another office   Accepted  Charged  Paid  Requested
//	same-day work        Accepted  Charged  Paid  Served
//	incomplete           Submitted  Asked
//	not to be taken      Refused
//
// All of it is stored or none, and it works offline. From then on the dossier is like any other.
package counter
