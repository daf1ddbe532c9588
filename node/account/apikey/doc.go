// Package apikey manages API keys, with which programs sign in to an office. It works offline.
//
// The office's admin makes a [Key] for one purpose, some fields of work and a limited time. Other packages see a key
// as an account ([Keys.Actor]). So rules, signatures and the access log are the same as for people.
//
// An admin cannot give a signatory's rights to anybody, not even to a program. A program decides only under the
// [Mandate] of a signatory, and only as long as that person may decide.
//
// The store holds the hash of a secret, never the secret. The directory counts revocations, so that a restore undoes
// none.
package apikey
