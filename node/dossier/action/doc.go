// Package action lists the workflow actions: it is the table of what can be done to a dossier. It is pure data, and
// imports none of the packages that read it.
//
// An [Entry] says who may do an act, from which states, and which event, form, words, letter and notice it has.
//
//	dossier  judges Roles, Place and Needs, and lists the acts by On
//	people   names who has the Roles, and finds the work by Group
//	office   does the act once under its Name
//	desk     makes address, button, form and the line of the history
//	text     finds the words, under the keys that the entry gives
//	letter, notify, content  tell the applicant: Letter, Notice, Portal
//
// The table holds no code. What an event says and does to a state is in package dossier, with the event's body.
//
// # Adding an act
//
//  1. The entry: in table.go, give the event an unused [Kind] and add the [Entry].
//  2. The rule: in package dossier, write the body with Validate, facts and its fold, and add it to bodies.
//     If the form asks for one text and no more, give the body a fromText method.
//  3. The words: in node/base/i18n/words, add those that [Entry.Words] lists.
//
// Such an act works from its page and shows in history and evidence. An act that asks for more also needs a method of
// office.Acts, and a handler that calls it: its feature gives that to the desk's Acts.Handle. A further [Need] gets
// its check in package dossier, a further [Field] its controls through Acts.Field. This names what is missing:
//
//	go test ./node/dossier/... ./node/web/api ./node/testkit/scenario/casework ./node/web -run EveryAct
//
// Every kind also needs a sample in sampleBodies of package dossier, for its golden bytes. An act with a name needs an
// operation in package api. .github/CHECKLISTS.md has the whole checklist. A node that does not know a kind waits
// for its upgrade.
package action
