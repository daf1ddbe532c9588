// Package query handles queries: the lists, searches, tracking, papers and letters that staff and applicants see. It
// checks who may see a dossier, and logs each access. It appends no event. An answer from another machine says how old
// it is.
package query
