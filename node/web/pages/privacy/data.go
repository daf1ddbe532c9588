package privacy

import (
	"encoding/json"

	"motcua/directory"
	"motcua/node/casework/offer"
	"motcua/node/dossier"
	"motcua/node/dossier/status"
	"motcua/node/records/privacy"
)

// data is the file data.json of a download. Its members are promised to programs: only add to them. Texts are in the
// language of the page.
type data struct {
	Format int                  `json:"format"` // 1
	Made   privacy.Moment       `json:"made"`
	MadeAt directory.OfficeCode `json:"made_at"`
	Part   int                  `json:"part"`
	Parts  int                  `json:"parts"`
	// Complete is false if an office or the directory has not answered, a list was cut, or something is Missing or
	// Unfound.
	Complete    bool          `json:"complete"`
	NotAnswered []privacy.Gap `json:"not_answered"`
	NoDirectory bool          `json:"directory_not_answered,omitempty"`
	Missing     []string      `json:"missing"`
	Unfound     []string      `json:"dossiers_not_found,omitempty"`

	Name string `json:"name"`
	// ByNumber tells whether every office that answered has sought by the identity number too.
	ByNumber   bool            `json:"sought_by_number"`
	Account    *accountData    `json:"account,omitempty"`
	Offices    []officeData    `json:"offices"`
	Dossiers   []dossierData   `json:"dossiers"`
	Complaints []complaintData `json:"complaints"`
	Mandates   []mandateData   `json:"mandates"`
}

type particulars struct {
	Name     string `json:"name"`
	Identity string `json:"identity,omitempty"`
	Phone    string `json:"phone,omitempty"`
	Email    string `json:"email,omitempty"`
	Address  string `json:"address,omitempty"`
}

func particularsOf(a dossier.Applicant) *particulars {
	return &particulars{a.Name, a.Identity, a.Phone, a.Email, a.Address}
}

type accountData struct {
	*particulars
	Login    string           `json:"login"`
	Proofs   directory.Proofs `json:"proofs"`
	Passkeys []string         `json:"passkeys,omitempty"` // their labels
	History  []actData        `json:"history,omitempty"`
}

type officeData struct {
	Code        directory.OfficeCode `json:"code"`
	Name        string               `json:"name"`
	AccountCopy bool                 `json:"has_copy_of_account"`
	SignIns     []privacy.SignIn     `json:"sign_ins,omitempty"`
	Drafts      []draftData          `json:"drafts,omitempty"`
	Entries     []privacy.Entry      `json:"certifications,omitempty"`
	Visits      []privacy.Visit      `json:"asked_at_desk,omitempty"`
	OtherName   int                  `json:"records_under_another_name,omitempty"`
	Cut         bool                 `json:"cut,omitempty"`
	Records     []recordData         `json:"records,omitempty"`
	Namesakes   int                  `json:"records_with_the_name_only,omitempty"`
	offer.Held
}

type recordData struct {
	Kind  string               `json:"kind"`
	Title string               `json:"title"`
	At    privacy.Moment       `json:"at,omitzero"`
	Code  string               `json:"code,omitempty"`
	What  string               `json:"what,omitempty"`
	From  directory.OfficeCode `json:"inherited_from,omitempty"`
	Keep  privacy.Keep         `json:"kept,omitzero"`
	Term  string               `json:"kept_for,omitempty"`
	Files []fileData           `json:"files,omitempty"` // only in the first part
}

type draftData struct {
	Procedure string          `json:"procedure"`
	Updated   privacy.Moment  `json:"updated"`
	Answers   json.RawMessage `json:"answers,omitempty"`
	Papers    []fileData      `json:"papers,omitempty"`
	Keep      privacy.Keep    `json:"kept"`
}

// dossierData has only the members up to Keep where its content is in another part, or is another person's.
type dossierData struct {
	Code          string                 `json:"code"`
	Procedure     string                 `json:"procedure"`
	ProcedureName string                 `json:"procedure_name"`
	Status        dossier.Status         `json:"status"`
	Phase         status.Phase           `json:"phase"`
	GoesOn        string                 `json:"goes_on,omitempty"`
	Office        string                 `json:"office"`
	HeldBy        []directory.OfficeCode `json:"held_by"`
	FoundBy       privacy.Tie            `json:"found_by"`
	Submitted     privacy.Moment         `json:"submitted"`
	Part          int                    `json:"part"`
	Keep          privacy.Keep           `json:"kept"`

	FromCopy     bool            `json:"from_copy,omitempty"` // the office that answers for it has not answered
	Applicant    *particulars    `json:"applicant,omitempty"`
	Answers      json.RawMessage `json:"answers,omitempty"`
	Reason       string          `json:"reason,omitempty"`
	Papers       []fileData      `json:"papers,omitempty"`
	Results      []fileData      `json:"results,omitempty"`
	History      []actData       `json:"history,omitempty"`
	Messages     []actData       `json:"messages,omitempty"`
	Rating       *ratingData     `json:"rating,omitempty"`
	OtherRatings []*ratingData   `json:"other_ratings,omitempty"`
	Looks        []actData       `json:"who_looked,omitempty"`
}

type fileData struct {
	Name    string `json:"name"`
	Path    string `json:"path,omitempty"` // in the ZIP; left out where the file is missing
	Size    int64  `json:"size"`
	Warning string `json:"warning,omitempty"` // of a result that was corrected or recalled
}

// actData is an event, a message or a look.
type actData struct {
	At      privacy.Moment `json:"at"`
	What    string         `json:"what"`
	By      string         `json:"by,omitempty"`
	Office  string         `json:"office,omitempty"` // its name
	Text    string         `json:"text,omitempty"`
	Amount  uint64         `json:"amount,omitempty"` // đồng
	Receipt string         `json:"receipt,omitempty"`
	Files   []fileData     `json:"files,omitempty"`
}

type ratingData struct {
	At    privacy.Moment `json:"at"`
	Grade uint8          `json:"grade"` // 1 is the best of three
	Words string         `json:"words,omitempty"`
}

type complaintData struct {
	Kind    string                 `json:"kind"`
	Filed   privacy.Moment         `json:"filed"`
	HeldBy  []directory.OfficeCode `json:"held_by"`
	Keep    privacy.Keep           `json:"kept"`
	Code    string                 `json:"code,omitempty"`
	Sender  *particulars           `json:"sender,omitempty"`
	History []actData              `json:"history,omitempty"`
	Looks   []actData              `json:"who_looked,omitempty"`
}

// mandateData has the other party's name, but not their number, and not the code that takes the mandate up.
type mandateData struct {
	Giver     string          `json:"giver"`
	Agent     string          `json:"agent"`
	Field     string          `json:"field,omitempty"`
	Procedure string          `json:"procedure,omitempty"`
	Power     directory.Power `json:"power"`
	From      directory.Date  `json:"from"`
	To        directory.Date  `json:"to"`
	Ended     privacy.Moment  `json:"ended,omitzero"`
}

// answersOf is nil for answers that are no JSON, so that one bad row cannot spoil the whole file.
func answersOf(b []byte) json.RawMessage {
	if !json.Valid(b) {
		return nil
	}
	return b
}
