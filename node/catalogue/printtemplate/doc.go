// Package printtemplate holds the print templates of the desk: titles, fields, numbering and standard reasons. It is
// pure.
//
// The wording is dated data. The catalogue's editor publishes it as the annex "forms", in the format of
// deploy/manual/catalogue/printed-documents.md. Where none is published, forms.json applies. For days before the
// circular that it follows, the changes in earlier.json apply too.
//
// A text names values in braces: "Mã hồ sơ: {code}". A part in brackets is left out if a value in it is empty.
// What people typed is only ever a value, and is never searched for braces.
package printtemplate
