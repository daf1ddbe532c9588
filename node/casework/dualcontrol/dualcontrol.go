// Package dualcontrol is dual control for what an officer does in another person's name, or to get into their account.
//
// Such an [Action] waits until the person gives a code, or a second officer confirms it. Then it is recorded with the
// officers' names, and a notice goes to the contacts that were known before. A second officer needs no connection,
// and the notice waits for one.
//
// A second officer confirms refunds, strikes, statements and settings in the same way: see [Service.CheckStep].
//
// What nobody at the office has agreed to is shown to its signatories afterwards: see [Review].
//
// Requests that wait are in memory. After a restart the officer asks again.
package dualcontrol

import (
	"sync"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/casework/notify"
	"motcua/node/store/countersign"
	"motcua/node/store/env"
	"motcua/replication/job"
)

// Service is the dual control of one office. It is safe for concurrent use.
type Service struct {
	*env.Env
	Accounts *account.Accounts
	Proofs   *account.Proofs
	Rights   *account.Rights
	Codes    *account.Codes
	Notifier *notify.Notifier

	mu       sync.Mutex
	requests map[string]*Request // by ID
	queued   job.Signal
}

// Kind is what is done. It is stored, and its words are behalf.kind.KIND.
type Kind string

// The kinds.
const (
	ReadData      Kind = "data"
	CloseAccount  Kind = "close"
	ProveAccount  Kind = "prove"
	OpenAccount   Kind = "open"
	ResetPassword Kind = "reset"
	GiveMandate   Kind = "mandate"
	endMandate    Kind = "mandate_end"
	AnswerOffer   Kind = "offer"
	UseOfferCode  Kind = "offer_code" // online, by a code that the officer may know
	ChangeContact Kind = "contact"    // of a dossier
	ReusePapers   Kind = "papers"     // of other offices
	FetchResult   Kind = "result"     // from another office, to this desk
	ChangePayee   Kind = "payee"
	ChangeAccess  Kind = "access" // of staff, by province IT
	ResumeWork    Kind = "resume" // of staff, after a reset by province IT
	changeBooks   Kind = "books"  // its Step has the words, and its record is a countersignature
)

// Action is something that an officer is about to do.
type Action struct {
	Kind           Kind
	Name, Identity string
	Account        directory.Account // that is changed
	// Detail is all else that the second officer agrees to. It is not stored.
	Detail string
	// Known is a further contact to tell. It gets no code: an officer may have entered it.
	Known account.Contact
	// Submission is the code of what was filed. Only its digest is stored.
	Submission string
	// Step is set for a refund, a strike, a statement or a setting, and is shown instead of all the above.
	Step *countersign.Step
}
