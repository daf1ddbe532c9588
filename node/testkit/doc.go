// Package testkit holds fixtures, mocks and scenarios. Tests, the demo and benchmarks import it, and no other area
// does.
//
// # Packages
//
// Begin with officetest.
//
//   - officetest: a province of a few offices in one process.
//   - scenario: tests that play services in those offices.
//   - mock: outside systems, with their faults.
//   - browser, chromium: a reader of pages, and a real browser.
//   - formtest, formulatest, ocrtest, papertest, printtest, scantest: made-up answers, entries and files; readers of
//     prints.
package testkit
