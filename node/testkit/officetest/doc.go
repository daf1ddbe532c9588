// Package officetest provides test fixtures: a province of a few offices in one process, for the tests of package
// office and its services.
//
// Stores, sealed files, spools and offices are real. The directory, the line and the clock are stand-ins that a test
// steers by the fields of [Province]. Nothing runs in the background: a test moves parcels with [Province.Carry] and
// tells the directory with [Province.Report]. A helper that returns no error fails the test.
//
// [NewProvince] has a few offices and one procedure. [NewFullProvince] has a whole data set, for the tests of pages.
package officetest
