// Package statistics computes statistics: it counts the dossiers of an office for its head and for the offices above.
// Each number leads to the dossiers that it counts. Package indicator has the rules of counting.
package statistics
