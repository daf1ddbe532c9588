// Package team handles work assignment in one office: who has a dossier, who stands in for whom, who has it open, and
// the staff's notes.
//
// None of this is an event of a chain. It works offline, and reaches no applicant, program or other office.
//
// An assignment gives no right and takes none. The assigned officer holds a dossier whenever he or she may do its next
// step; otherwise it is in the common queue of those who may. So a specialist keeps a dossier while it is with the
// signatory, and nothing is hidden in the queue of somebody who has lost a role.
package team
