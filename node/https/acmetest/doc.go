// Package acmetest runs Pebble, the test server of Let's Encrypt, on loopback. It checks proofs as the real one does.
package acmetest
