// Package people knows who somebody is and what they may do: accounts, passwords, second factors, sessions, roles and
// delegations. Staff sign in with the line cut; a change of an account needs the directory.
//
// People sign in by login, identity number, telephone number or e-mail address. A number is only claimed until
// [Proofs] has it proved; a contact recovers a lost password only after [Codes] has confirmed it.
package people
