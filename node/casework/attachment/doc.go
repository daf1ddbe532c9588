// Package attachment handles document capture: it turns paper into data, and lets staff view it.
//
//   - [Trays] gather the pages that an officer scans for a dossier: from the scanner's [Folder], from files, and from
//     a phone. The officer checks them and saves some or all as one paper, which is an act on the dossier.
//     A loose tray hands its PDF to the caller instead, and erases its files.
//   - [Holdings] finds the papers and results that the office already has of a person.
//   - [Viewer] draws the pages of any paper or result.
//
// # What it promises
//
//   - A page is sealed before it touches the node's disk. A file leaves the scanner's folder only after the dossier
//     has all its pages but the blank ones, or once a loose tray hands one of its pages over.
//   - A phone's link adds pages to one tray, for [LinkLife]. It reads nothing of the dossier and saves nothing to it.
//   - Trays and viewer decode in the node's pool of heavy work, within the bounds of package scan.
//
// # Limits
//
// A tray is not part of the dossier. It is forgotten an hour after its last use, and when the node stops.
package attachment
