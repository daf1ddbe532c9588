// Package resultdoc is the wording of the office's own results: decisions, permits and confirmations. It is pure.
//
// The wording is dated data. The catalogue's editor publishes it as the annex "documents"; deploy/documents.md
// describes the format. A procedure that the published annex does not name has the document of documents.json.
//
// A [Document] has fields. Each is taken from the form or typed by the specialist, and becomes an [Entry]. No field
// has a value in advance. A document is laid out as a Word template ([Document.XML]), so it is filled, printed and
// edited like a template of the office.
package resultdoc
