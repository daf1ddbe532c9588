package office

import (
	"context"
	"fmt"
	"maps"
	"strings"

	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/catalogue/summary"
	"motcua/node/casework/inbox"
	"motcua/node/casework/slip"
	"motcua/node/dossier"
	"motcua/node/dossier/localterms"
	"motcua/node/dossier/terms"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/node/store/quota"
)

// Submit hands a draft in and returns its submission code. The draft's id is the identity of the action: handed in
// again, it gets the same answer. A submission is filed under the version in force. It is refused with a
// [dossier.Rule] if the procedure is withdrawn, the office is not in charge, or the answers do not fit that version.
func (dr *Drafts) Submit(ctx context.Context, citizen env.Citizen, id, lang string) (string, error) {
	if err := citizen.May(directory.MaySend); err != nil {
		return "", err
	}

	token := submitToken(citizen, id)
	code, err := dr.Ledger.OnlyOnce(token, func() (string, error) { return dr.submit(ctx, citizen, id, lang, token) })
	return strings.TrimPrefix(code, replied), err
}

func submitToken(citizen env.Citizen, draft string) string {
	return ledger.ActToken("submit", string(citizen.ID)+"/"+draft)
}

// replied begins the stored answer to a draft that was a reply to a request of the office.
const replied = "reply/"

// Submitted returns the submission code of a draft that was handed in, or the code of the dossier that it was a reply
// about; false for one that was not.
func (dr *Drafts) Submitted(citizen env.Citizen, id string) (code string, reply, ok bool, err error) {
	code, ok, err = dr.Ledger.AnswerTo(submitToken(citizen, id))
	code, reply = strings.CutPrefix(code, replied)
	return code, reply, ok, err
}

func (dr *Drafts) submit(ctx context.Context, citizen env.Citizen, id, lang, token string) (string, error) {
	stored, err := dr.Load(citizen, id)
	if err != nil {
		return "", err
	}
	if err := dr.Mender.AreWhole(ctx, stored.Papers); err != nil {
		return "", err
	}

	if stored.Reply.Corrects() {
		if _, err := dr.correctable(ctx, citizen, stored.Reply.Code); err != nil {
			return "", err
		}
	}
	if stored.Reply != nil {
		return dr.submitReply(ctx, citizen, id, stored, token)
	}

	draft, err := dr.readyToFile(citizen, stored)
	if err != nil {
		return "", err
	}
	change, err := dr.filing(ctx, citizen, draft, lang)
	if err != nil {
		return "", err
	}

	// The draft goes in the same commit, so a crash leaves either the draft or the submission.
	change.Token = token
	storeSubmission := change.Extra
	change.Extra = func(t *store.Tx) error { return sameDraft(t, citizen, id, stored) }
	change.Also(storeSubmission)
	change.Also(func(t *store.Tx) error { return ledger.DropDraft(t, id, draft) })
	return dr.Post.Commit(ctx, change)
}

// readyToFile returns a stored draft under the version in force, or the reason why it cannot be handed in.
func (dr *Drafts) readyToFile(citizen env.Citizen, stored ledger.Draft) (ledger.Draft, error) {
	if citizen.Agent != nil && stored.For != nil { // the dossier would call the agent that person's relative
		return stored, &dossier.Rule{Code: "mandate", Message: directory.Text{
			VI: "Đây là hồ sơ " + citizen.Name + " làm thay cho người khác, nên phải do chính " + citizen.Name + " nộp.",
			EN: citizen.Name + " has written this for another person, and must be the one who hands it in.",
		}}
	}

	draft, err := dr.inForce(citizen, stored)
	if err != nil {
		return draft, err
	}
	return draft, dr.isComplete(citizen, draft)
}

// filing signs a draft as a submission. It returns the change that stores the submission, and that sends it to its
// office if that is another one.
func (dr *Drafts) filing(
	ctx context.Context, citizen env.Citizen, draft ledger.Draft, lang string,
) (ledger.Change, error) {
	demands := dr.termsOf(citizen, draft)
	signed, submission, err := dr.signSubmission(citizen, draft, demands, lang)
	if err != nil {
		return ledger.Change{}, err
	}

	chain := signed.ID()
	change := dr.Arrivals.Arrive(signed, submission)
	change.Answer = submission.Code
	change.Notices = dr.Notifier.Filed(chain, submission)

	secret := slip.NewSecret()
	change.Also(func(t *store.Tx) error { return slip.Add(t, chain, secret) })

	if submission.Office != string(dr.Code) {
		if err := quota.Parcel(ctx, chain, chain, submission.Attachments); err != nil {
			return change, err
		}
		body := message.Submission{Submission: signed, Secret: secret}
		transfer, err := dr.Post.Pack(ctx, submission.Office, chain, message.KindSubmission, body, submission.Attachments)
		if err != nil {
			return change, err
		}
		change.Sends = []ledger.Outgoing{transfer}
	}

	if err := dr.techIDs.Attach(ctx, &change, citizen, chain, submission); err != nil {
		return change, fmt.Errorf("attach the national account id to submission %s: %w", chain.Short(), err)
	}
	quota.Record(ctx, chain, chain)
	return change, nil
}

// sameDraft refuses a draft that has changed since it was signed. Else a document or an answer that came meanwhile
// would be dropped unseen.
func sameDraft(t *store.Tx, citizen env.Citizen, id string, signed ledger.Draft) error {
	current, _, err := ledger.GetDraft(t, citizen, id)
	if err != nil {
		return err
	}

	if current.Mark() != signed.Mark() || !maps.Equal(current.Case, signed.Case) {
		return directory.Errorf("submit", directory.Conflict,
			"the draft was changed while it was handed in; look at it again and hand it in")
	}
	return nil
}

// isComplete refuses a draft whose form is not filled in. Missing documents do not keep it back: the desk decides.
func (dr *Drafts) isComplete(citizen env.Citizen, draft ledger.Draft) error {
	if draft.For.Open() {
		return directory.Errorf("submit", directory.Invalid, "the draft does not say for whom it is; say so first")
	}

	_, questions, err := dr.formOf(draft)
	if err != nil {
		return err
	}
	problems, err := withHolders(questions, citizen, draft).Validate(draft.Answers)
	if err != nil || len(problems) > 0 {
		return directory.Errorf("submit", directory.Invalid, "the form is not complete; fill it in and save it first")
	}
	return nil
}

// signSubmission signs a draft with this node's key. It refuses while the node's clock is in doubt.
func (dr *Drafts) signSubmission(
	citizen env.Citizen, draft ledger.Draft, demands terms.Terms, lang string,
) (signed.Record, dossier.Submission, error) {
	if err := dr.Clock.Ready(); err != nil {
		return signed.Record{}, dossier.Submission{}, err
	}

	submission := dossier.Submission{
		Version: 1, Code: draft.Code, Procedure: draft.Procedure, ProcVersion: draft.ProcVersion,
		Office: draft.Office, Portal: string(dr.Code), At: dr.Now().UnixMilli(), Edition: dr.Directory.Number(),
		Answers: draft.Answers, Attachments: draft.Papers, Reused: draft.StillReused(),
		Lang: lang, Delivery: demands.Delivery.Granted(draft.Delivery),
	}
	if p := &demands.Procedure; p.Version == localterms.Unentered {
		submission.Local = localterms.Named(&summary.Listed{Code: p.Code, Name: p.Name, Field: p.Field, Level: p.Level})
	}
	inbox.Address(dr.Env, &submission)
	submission.Applicant, submission.Filer = draft.For.People(citizen)
	submission.Applicant.Address, _ = dr.Routes.SharedLists().Address(submission.Applicant.Address)
	submission.Chosen = demands.Chosen()
	submission.Checked = citizen.CheckedBy()

	signed, err := dossier.SignSubmission(dr.Key(), submission)
	return signed, submission, err
}
