// Package ca is a certificate authority: it makes the X.509 certificates by which browsers trust the pages of
// offices.
//
// The root is limited by name constraints (RFC 5280, section 4.2.1.10) to one domain and to private addresses. So a PC
// that trusts it gives the province no power over any other site of the Internet. There is no list of revoked
// certificates: a certificate is valid until it expires.
package ca
