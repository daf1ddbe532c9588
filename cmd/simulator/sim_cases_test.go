package simulator_test

import (
	"cmp"
	"net/url"
	"slices"
	"time"

	"motcua/cmd/simulator/model"
	"motcua/directory"
)

// casesTheme is casework: dossiers from their filing to their end.
func casesTheme() theme {
	return theme{
		actions: []move{
			{name: "file-at-counter", weight: 8, basic: true, do: filing((*turn).fileAtCounter)},
			{name: "file-online", weight: 5, do: filing((*turn).fileWithAccount)},
			{name: "file-as-guest", weight: 2, do: filing((*turn).fileAsGuest)},
			{name: "file-by-api", weight: 2, do: filing((*turn).fileByAPI)},
			{name: "file-listed", weight: 2, do: (*turn).receiveListed},
			{name: "file-listed-online", weight: 2, do: (*turn).fileListedOnline},
			{name: "void-slip", weight: 2, do: (*turn).voidSlip},
			{name: "applicant-acts", weight: 3, do: (*turn).applicantActs},
			{name: "work", weight: 8, basic: true, do: (*turn).workSomeSteps},
			{name: "any-action", weight: 12, do: (*turn).takeAnyAction},
			{name: "ask-opinion", weight: 2, do: (*turn).askOpinion},
			{name: "rectify-late", weight: 4, do: (*turn).rectifyAfterResult},
			{name: "take-back-result", weight: 2, do: (*turn).takeBackResult},
			{name: "stop-on-the-way", weight: 2, do: (*turn).stopOnTheWay},
			{name: "send-back", weight: 1, do: interjecting(landCertificate, "send_back")},
			{name: "remark-on-posting", weight: 1, do: interjecting("1.011609", "remark")},
			{name: "return-elsewhere", weight: 2, do: (*turn).returnElsewhere},
			{name: "post-result", weight: 2, do: (*turn).postResult},
			{name: "carrier-news", weight: 1, do: (*turn).hearFromCarrier},
			{name: "declare-outage", weight: 1, do: (*turn).declareOutage},
			{name: "revise-procedure", weight: 1, do: (*turn).reviseProcedure},
			{name: "upload-template", weight: 1, do: (*turn).uploadTemplate},
			{name: "number-a-letter", weight: 2, do: (*turn).numberLetter},
			{name: "name-records-clerk", weight: 1, do: (*turn).nameRecordsClerk},
		},
		laws: []law{
			{name: "a dossier is as people were told", check: (*turn).checkDossiers},
			{name: "a dossier's terms never change", check: (*turn).checkTermsStay},
			{name: "an outgoing number is given once", check: (*turn).checkOutgoing},
			{name: "a void slip opens nothing", check: (*turn).checkVoidSlips},
			{name: "a dossier has one story", atRest: true, check: (*turn).checkOneStory},
		},
		mend: (*turn).endAllDossiers,
	}
}

type casesRecord struct {
	apiKeys  map[directory.OfficeCode]string
	codes    []string // all that were told
	outgoing []toldDocument
	voided   []voidSlip
	done     int // the actions at the pages of dossiers

	revisions []revision
	versions  map[string][]byte // as an office first showed each, by code and number

	readable []*toldDossier // at the last [turn.eachDossier]
}

// caseNotes is what the staff were told about one dossier.
type caseNotes struct {
	hasAccount bool // it was filed with the applicant's account
	channel    channel
	filed      url.Values // what was typed and chosen: at the counter, or in the portal's guide and forms
	accepted   told
	collected  told   // at another office
	priced     []told // by an officer who has typed a fee
	actions    []toldAction
	requests   []toldAction // replies and stops, which take effect when they arrive
	seen       chainView    // at the last look
	due        toldDue
	tracked    trackedAs
	read       tellersRead
	outdated   map[string]string // the note of a rectification, by the id of each result that was issued before it
	templated  bool              // its result was made from a template

	entered *model.Procedure // the terms that a clerk has typed for a listed procedure; nil for any other

	// Only the filings of ordinary stories, and those under listed procedures, set these.
	receivedBy          post
	inCharge            directory.OfficeCode
	correct             bool         // it has all answers and documents, and its people have no other dossier
	wantsAccount        bool         // she does not file as a guest
	leftUnsigned        bool         // nobody takes up the pen after its decision
	replaces, changedTo *toldDossier // by a change of procedure
}

// A toldAction is one that a page has confirmed.
type toldAction struct {
	told
	chain, event string
	form         url.Values
}

// A channel is the way by which a dossier came.
type channel int

const (
	atCounter channel = iota
	online
	byPost
)

type toldDue struct {
	told
	date  time.Time
	moves int // the actions until then that may move it
}

func (d *toldDossier) name() string { return cmp.Or(d.code, d.alias) }

func (d *toldDossier) isCasework() bool { return !d.forCertification }

func (d *toldDossier) isOpenCase() bool { return d.isCasework() && d.ended.IsZero() }

// lossSince tells whether any office has lost data since a time.
func (n *notebook) lossSince(at time.Time) bool {
	return slices.ContainsFunc(n.losses, func(l loss) bool { return !l.to.Before(at) })
}

// mayBeGone tells whether a destruction or a loss excuses a dossier that nobody has.
func (n *notebook) mayBeGone(d *toldDossier) bool {
	return d.doomed || n.mayBeLost(d.told) || n.mayBeLost(d.accepted) || d.code == "" && n.transferMayBeLost(d.at)
}
