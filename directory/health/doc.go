// Package health is the health report of a province's offices and directory, worst first. It is pure.
//
// Each number is a [Measure]. Each problem is a [Rule] that compares one measure with a limit. The page, the command,
// the metrics and the alerts all come from these two tables, so they cannot disagree. Nothing here is about a person
// or a single dossier.
package health
