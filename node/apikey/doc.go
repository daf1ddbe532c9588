// Package apikey keeps the keys with which programs come to an office. It works with the line cut.
//
// The office's admin makes a [Key] for one purpose, some fields of work and a limited time. To the other rooms a key
// is an account ([Keys.Actor]), so the rules, signatures and records of looks are those of people.
//
// An admin cannot let anybody sign for a signatory, and so no program either. A program decides only under the
// [Mandate] of a signatory, and only as long as that person may decide.
//
// The store holds the hash of a secret, never the secret. The directory counts revocations, so that a restore undoes
// none.
package apikey
