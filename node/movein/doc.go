// Package movein brings in what a province has in the system before this one: offices, the accounts of staff, and
// dossiers in progress. Each comes from workbooks, is checked whole, compared with what is here, and then published.
// What is here already is never made twice, so a workbook can be mended and given again.
//
// [Book] finds the tables in files. [Offices], [Accounts] and [Dossiers] read their rows; they write nothing.
// [Mover] is the room of a node that makes dossiers of them.
//
// A dossier keeps its dates, and is found by its earlier code at every office. What happened to it before the move is
// a statement inside its submission ([motcua/node/dossier.Earlier]), never a signed event. Dossiers that have ended
// stay in the archive of the system before.
package movein
