// Package scenario has the tests that play services in the offices of [motcua/node/office/officetest].
//
// A test program that contains an office takes seconds to link, so the services of one subject share a folder below
// this one. A file's name begins with the package that it tests. Tests that need no office stay beside their package.
package scenario
