// Package migrate handles data migration from a province's previous system: offices, staff accounts, and dossiers in
// progress. Each workbook is checked whole, compared with the present data, and then published. Nothing is made twice,
// so a workbook can be corrected and imported again.
//
// [Book] finds the tables in files. [Offices], [Accounts] and [Dossiers] read their rows; they write nothing. [Mover]
// makes the dossiers at a node.
//
// A dossier keeps its dates, and is found by its earlier code at every office. What happened to it before the move is
// a statement inside its submission ([motcua/node/dossier.Earlier]), never a signed event. Dossiers that have ended
// stay in the archive of the previous system.
package migrate
