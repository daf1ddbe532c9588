// Package scenario has the tests that play services in the offices of [motcua/node/testkit/officetest].
//
// A test program that contains an office takes seconds to link, so the services share three folders below this one:
//
//   - intake: the catalogue, accounts, filing and payments
//   - casework: the work on a dossier, and the exchange with other systems
//   - results: signed results, certification and records
//
// A file's name begins with the package that it tests. A service with only a few tests of its own rules has them here
// too, because its own program would be nearly as large.
package scenario
