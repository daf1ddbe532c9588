// Package catalogue imports and checks the catalogue of procedures, for its editor. It reads the files that offices
// keep, lists their faults, describes changes in words, and makes what the directory publishes. It is pure.
//
// # What it reads
//
// [Read] detects the form of its input. That is this package's own JSON (a [Catalogue], or a bare list of
// procedures), or records of the national portal (one JSON object a line, or a list). Package spreadsheet reads
// workbooks.
//
// Every record becomes an [Entry], so none is lost. A record that cannot be read is kept in [Entry.Raw], with a
// [Finding] that says why. Reading never panics.
//
// # Doubts are marked
//
// A record seldom has all that a procedure needs, so the package fills in a default route and form. Where it must
// choose among readings, such as a time limit that differs by channel, it adds a [Doubt] to that row, and marks the
// part in [Entry.Check] until a person removes the mark. It invents nothing: a missing unit of time is an error.
//
// # Faults
//
// Each finding of [Lint] has a code, a severity and a place: file, sheet, row, procedure and field. An [Error]
// prevents publishing; a [Warning] does not. A [Check] is a marked guess. The codes are in codes.go and are
// append-only. Rubbish (pieces of sentences, a body that has ended) is an error, unless it is published already.
//
// # Repairs on import
//
// A row such as "B. CẤP XÃ" applies to the rows below it, and "-nt-" repeats the cell above. In a list of documents,
// pieces of a sentence and alternatives are joined, headings go to the notes, and remarks to the conditions. A
// document with a condition is optional. Groups of documents, and limits that name a situation, become a [Case] each.
// A sheet with a row for each document is taken as typed.
//
// The office follows from the agency, never from the ministry. A fee "by rule" is never taken as free. A published
// procedure keeps the route, form and search words that the source does not mention.
//
// # Limits
//
// It opens no file and asks no server. It knows neither dossiers nor forms: the caller brings a checker for forms.
package catalogue
