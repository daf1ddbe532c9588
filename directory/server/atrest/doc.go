// Package atrest implements encryption at rest for a directory server: of its files under the server's own [Key], and
// of its backups to the province's recovery key.
//
// # What it promises
//
// Entries of the log, files and backups that were altered, cut or exchanged do not open. A backup opens with the
// recovery key and needs nothing of the server that wrote it. Anybody can check without a key that a backup is
// complete.
//
// # Limits
//
// It hides neither sizes nor times. It does not prove who wrote a backup: anybody can seal to a public key.
//
// What is sealed to the recovery key does not withstand a quantum computer. A genesis never changes, and holds only
// the signing halves of that key. Of those only P-256 can agree on a secret, so the seal is HPKE (RFC 9180) with
// DHKEM(P-256), HKDF-SHA256 and AES-256-GCM.
package atrest
