// Package acmetest runs an ACME server for tests: Pebble, from Let's Encrypt, on loopback. It checks proofs as the
// real one does.
package acmetest
