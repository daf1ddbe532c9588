package centrecopy

import (
	"cmp"
	"context"
	"slices"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/node/casework/slip"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/form"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
)

// The life of a copy, from the last change of its dossier.
const (
	day       = 24 * time.Hour
	endedLife = 90 * day
	openLife  = 365 * day
)

// Snapshot is what an applicant was told and given. Keys are append only.
type Snapshot struct {
	Sheet   overview.Overview `cbor:"1,keyasint"`
	Changed int64             `cbor:"2,keyasint"` // Unix milliseconds
	Files   []file            `cbor:"3,keyasint,omitempty"`
	// Excerpt has the answers that the applicant is asked to correct: see [form.Form.Excerpt].
	Excerpt      []byte `cbor:"4,keyasint,omitempty"`
	NationalCode string `cbor:"5,keyasint,omitempty"` // of a filing at the National Portal
	// Filer opens a guest's or a counter's dossier, where that is not the person whom it concerns.
	Filer dossier.Applicant `cbor:"6,keyasint,omitzero"`
	// Secrets are those of its slip.
	Secrets []string `cbor:"500,keyasint,omitempty"`
}

// Guest is who opens the dossier without an account.
func (s *Snapshot) Guest() dossier.Applicant {
	who := cmp.Or(s.Filer, s.Sheet.Applicant)
	who.Account = s.Sheet.Applicant.Account
	return who
}

// file names a result by its blob, or a letter by its event.
type file struct {
	ID     digest.Digest `cbor:"1,keyasint"`
	Letter peer.Printed  `cbor:"2,keyasint,omitzero"`
}

// versionOf changes with anything in a value.
func versionOf(v any) digest.Digest {
	b, _ := cbor.Marshal(v) // the types of this package always encode
	return digest.Of(b)
}

func expiryOf(status dossier.Status, changed int64) time.Time {
	life := openLife
	if status.Ended() {
		life = endedLife
	}
	return time.UnixMilli(changed).Add(life)
}

func (s *Service) hasExpired(status dossier.Status, changed int64) bool {
	return s.Now().After(expiryOf(status, changed))
}

func (s *Service) isCopied(row store.Row) bool {
	served := row.Account == "" && row.Returned != 0 && row.Returned == row.Decided
	return !served && s.Ledger.AnswersFor(row) && !s.hasExpired(dossier.Status(row.Status), row.Updated)
}

func (s *Service) rowOf(chain digest.Digest) (row store.Row, err error) {
	return lifecycle.View(s.Store, func(t *store.Tx) (store.Row, error) { return t.Rows().Get(chain) })
}

// snapshotOf returns nil for a dossier of which the centre is to have no copy.
func (s *Service) snapshotOf(chain digest.Digest) (*Snapshot, error) {
	row, err := s.rowOf(chain)
	if err != nil || !s.isCopied(row) {
		return nil, err
	}

	whole, err := s.Portal.OwnSheet(row)
	if err != nil {
		return nil, err
	}
	owner := slip.Owner(s.Ledger, row)
	if owner == "" || slip.Is(owner) && whole.Earlier != nil {
		return nil, nil
	}

	out := &Snapshot{
		Sheet: toldPart(whole), Changed: row.Updated, Excerpt: s.excerptOf(whole),
		NationalCode: s.NationalCode(row.Alias),
	}
	if owner.IsGuest() {
		out.Sheet.Applicant.Account = owner
		if who := slip.Opener(&whole); who.Name != whole.Applicant.Name || who.Phone != whole.Applicant.Phone {
			out.Filer = who
		}
		if out.Secrets, err = s.secretsOf(chain); err != nil {
			return nil, err
		}
	}
	for _, f := range out.Sheet.Results {
		out.Files = append(out.Files, file{ID: f.Blob})
	}
	if len(whole.History) == 0 {
		return out, nil
	}

	tree, err := s.Ledger.ReadTree("copy", chain)
	for _, l := range letter.All(tree.Chain, tree.Kids) {
		if l.Kind.ForApplicant() && uint64(l.Length) > dossier.OwnFrom(whole.Corrections) {
			which := peer.Printed{Kind: string(l.Kind), N: l.N, Paper: string(layout.A4)}
			out.Files = append(out.Files, file{l.Event, which})
		}
	}
	return out, err
}

// secretsOf includes the secret of a slip that is not printed yet: printing does not renew the copy.
func (s *Service) secretsOf(chain digest.Digest) ([]string, error) {
	_, state, err := s.Ledger.ChainHere(chain) // a submission has no chain, and no slip
	if err == nil && slip.IsPrinted(s.Code, &state) {
		if _, err := slip.Issue(context.Background(), s.Env, chain, state.SlipFrom); err != nil {
			return nil, err
		}
	}
	return slip.Secrets(s.Env, chain, state.SlipFrom)
}

// toldPart names each field that is copied, so that one which is added to sheets stays at the office.
func toldPart(s overview.Overview) overview.Overview {
	s.DropMessages()
	out := overview.Overview{
		Version: s.Version, Chain: s.Chain, Code: s.Code, Alias: s.Alias, Status: s.Status,
		ProcCode: s.ProcCode, ProcVersion: s.ProcVersion, Local: s.Local, Case: s.Case,
		Office: s.Office, Holder: s.Holder, Portal: s.Portal, ChangedFrom: s.ChangedFrom, ChangedTo: s.ChangedTo,
		Submitted: s.Submitted, Accepted: s.Accepted, Arrived: s.Arrived, Due: s.Due, Decided: s.Decided,
		Returned: s.Returned, Outcome: s.Outcome, Reason: s.Reason, Cause: s.Cause,
		Steps: s.Steps, History: s.History, Parts: s.Parts, Duty: s.Duty, Ask: s.Ask,
		Bill: s.Bill, FeeAccount: s.FeeAccount, Applicant: s.Applicant, Results: s.Results,
		Delivery: s.Delivery.Wished(s.Applicant, s.Intake), Exact: s.Exact, InCharge: s.InCharge, Checked: s.CheckedBy(),
	}
	if f := s.Filer; f != nil { // a request may name a document that the filer's relation demands
		out.Filer = &dossier.Filer{Person: dossier.Applicant{Name: f.Person.Name}, Papers: f.Papers, Waived: f.Waived}
	}

	for i, e := range out.History {
		if betweenOffices := e.Kind.Asks() || e.Kind == action.MemoReturned || e.Verdict != 0; betweenOffices {
			out.History[i].Note = ""
		}
	}
	return out
}

func (s *Service) excerptOf(whole overview.Overview) []byte {
	p, _ := s.Catalogue.Procedure(whole.ProcCode, whole.ProcVersion)
	if !slices.ContainsFunc(whole.Ask.Wants, func(w dossier.Want) bool { return w.Field != "" }) {
		return nil
	}
	f, err := form.Compile(p.Form)
	if err != nil {
		return nil // nobody can be asked for an answer of such a form
	}

	return f.Excerpt(whole.Answers, func(q form.Field) bool {
		return slices.ContainsFunc(whole.Ask.Wants, func(w dossier.Want) bool { return w.Field != "" && q.Under(w.Field) })
	})
}
