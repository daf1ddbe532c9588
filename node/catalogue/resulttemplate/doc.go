// Package resulttemplate holds the templates of the office's own results: decisions, permits and confirmations. It is
// pure.
//
// The wording is dated data. The catalogue's editor publishes it as the annex "documents", in the format of
// deploy/manual/catalogue/printed-documents.md. A procedure that the annex does not name has that of documents.json.
//
// A [Document] has fields. Each is taken from the form or typed by the specialist, and becomes an [Entry]. No field
// has a value in advance. A document is laid out as a Word template ([Document.XML]), so it is filled, printed and
// edited like a template of the office. A [Report] has the same frame, and tables behind it.
//
// A [Template] puts the ministry's Word file in the place of that layout. Its blanks become fields of the same kind.
package resulttemplate
