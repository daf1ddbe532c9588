// Package stall says when work stands still, and who is to hear of it. It is pure.
//
// Every wait in a dossier's life has a moment by which it should end. From then on it is raised, step by step in
// working time, by the hours of the annex "raising":
//
//	due ── officer ── 4 h ── head ── 8 h ── office above
//
// Both ends watch a wait between two offices, for the silent one may have no working node. The office above sees one
// case all the same: see [Merge]. Nothing is raised while the applicant has the dossier.
package stall
