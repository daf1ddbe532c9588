// Package formbuilder is the form builder: it changes the form of a procedure for an editor who writes no JSON. It is
// pure.
//
// A [Form] is an outline of parts: questions, groups and tables. The id of a part is that of package node/dossier/form
// without the number of a row: members.name. The form itself and each part have [Setting]s, which a page asks as plain
// fields.
//
// # What it promises
//
// A change writes only the settings that were changed. Whatever else the form says stays as it is.
//
// A change inside a shared block copies the block into that one place first.
//
// A change gives a form that passes [form.Lint], or it is refused with [form.Problems] in the editor's language. They
// name what depends on the part.
//
// A change knows what its page showed. So it keeps what another page has changed meanwhile, and says so if both
// changed the same setting.
//
// [Graft] joins the questions that a Word file adds to those that it keeps of a form.
//
// # Limits
//
// It makes no layout for the printed form: it changes the wordings of one that is there. It does not edit the pattern
// of a text. It knows nothing outside the form: fees, guides and results name questions too.
package formbuilder
