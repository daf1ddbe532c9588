// Package health says how the offices and the directory of a province are, worst first. It is pure.
//
// Each number is a [Measure], and each trouble a [Rule] that holds one measure against a bound. Screen, command,
// metrics and alerts are all made from these two tables, so they cannot disagree. Nothing here is about any person or
// any one dossier.
package health
