// Package catalogue holds what a node does with the province's procedures. [motcua/directory/catalogue] reads their
// tables.
//
// # Packages
//
// Begin with finder.
//
//   - finder, topic: the search for procedures, and the portal's topics.
//   - formbuilder, wordimport: an editor makes a form, by hand or from a Word file.
//   - formfile, formprint: the files of prescribed forms, and their prints.
//   - printtemplate, resulttemplate: templates of slips and letters, and of results.
//   - refresh: compares the catalogue with the National Portal's records.
//   - entered: the procedures that an office has entered itself.
//   - branding, contact: the portal's name and emblem, and the office's address.
package catalogue
