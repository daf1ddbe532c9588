// Package settings defines shared settings, which a province makes once for all offices: HTTPS, mail, SMS and
// bandwidth limits.
//
// They are an annex of the catalogue, so every node has them with the line cut, and anybody can read them. A password
// is not among them: it is deposited with the directory, and the annex holds a random reference to it. See
// [motcua/directory/provision].
package settings
