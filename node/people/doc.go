// Package people handles authentication and authorisation: accounts, passwords, second factors, sessions, roles and
// delegations. Staff can sign in offline. A change of an account needs the directory.
//
// People sign in by login, identity number, telephone number or e-mail address. An identity number is only a claim
// until [Proofs] has verified it. A telephone number or address can recover a lost password only after [Codes] has
// confirmed it.
package people
