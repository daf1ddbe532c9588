package approval

import (
	"context"
	"errors"
	"slices"
	"strings"

	"motcua/node/base/workpool"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/warning"
	"motcua/node/result"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	"motcua/node/store/module"
	"motcua/node/store/party"
	"motcua/replication/job"
)

// The kinds of warnings. Each other [Doubt] is the kind "draft_DOUBT".
const (
	entryChanged  warning.Kind = "entry_changed"
	draftOutdated warning.Kind = "draft_outdated"
)

// Checks declares the warnings about drafts, about persons, and about the files of ministries' registers.
func (q *Queue) Checks() module.Module {
	checks := []warning.Check{warnOfEntry, q.warnOfDraft, q.warnOfAllowance, q.warnOfIssued, q.Drafts.warnOfPersons}
	jobs := func() []job.Job { return []job.Job{q.Drafts.personsJob()} }
	return module.Module{Name: "proposal/checks", Jobs: jobs, Warnings: checks}
}

func heldOf(s warning.Subject) ledger.Held {
	return ledger.Held{Chain: s.Events, State: *s.Dossier, Root: *s.Root, Plan: *s.Plan}
}

// warnOfEntry also holds after the decision: the register keeps what was entered.
func warnOfEntry(_ context.Context, s warning.Subject) (warning.List, error) {
	if len(s.Events) == 0 {
		return nil, nil
	}
	c := Case{Held: heldOf(s)}
	if _, entered := dossier.EntryOf(c.State, c.Plan.Register.Step); entered && c.changedSinceEntry() {
		return warning.List{warning.New(entryChanged)}, nil
	}
	return nil, nil
}

func (q *Queue) warnOfDraft(_ context.Context, s warning.Subject) (warning.List, error) {
	if len(s.Events) == 0 || s.Root.Code == "" || s.Dossier.Ended() {
		return nil, nil
	}
	h := heldOf(s)
	err := q.Drafts.Store.View(func(t *store.Tx) (err error) {
		h.Row, err = t.Rows().Get(h.State.Chain)
		return err
	})
	if err != nil {
		return nil, err
	}
	c, err := q.Drafts.caseOf(s.Actor, h)
	if errors.Is(err, ErrNoDecision) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	it, err := q.itemOf(s.Actor, c)
	return slices.Concat(it.warnings(), q.Drafts.departureWarnings(c), c.reviewWarnings(s.Actor)), err
}

func (c *Case) warnings() (found warning.List) {
	p := c.Proposal
	if p.Stage == Outdated && p.Source != FromRegister && c.changedSinceDraft() {
		found = append(found, warning.New(draftOutdated))
	}
	return append(found, doubtWarnings(p.Doubts)...)
}

func (c *Case) changedSinceDraft() bool {
	since := c.Chain[min(c.Proposal.Length, len(c.Chain)):]
	supplements := func(e dossier.Signed) bool { return e.Event.Kind == action.Supplemented }
	return c.Proposal.Corrections < len(c.Root.Corrections) || slices.ContainsFunc(since, supplements)
}

// StoredNamesNobody is [Drafts.NamesNobody] for a stored file of any type.
func (ds *Drafts) StoredNamesNobody(ctx context.Context, a dossier.Attachment, root dossier.State) (bool, error) {
	if a.MediaType != blob.PDF || a.Size > MaxFile {
		return false, nil
	}
	file, err := ds.Templates.read(ctx, a)
	if err != nil {
		return false, err
	}
	return ds.NamesNobody(ctx, file, root)
}

// NamesNobody tells whether a PDF has readable text with neither the code of a dossier nor any of its persons.
func (ds *Drafts) NamesNobody(ctx context.Context, file []byte, root dossier.State) (bool, error) {
	words, err := ds.readableWords(ctx, file)
	return namesNobody(words, root), err
}

// readableWords is the text of a PDF. It is empty for a scan, and for any other file.
func (ds *Drafts) readableWords(ctx context.Context, file []byte) (words string, err error) {
	if !isPDF(file) {
		return "", nil
	}
	err = ds.Blobs.Heavy.DoLarge(ctx, func(*workpool.Turn) error {
		words, _ = result.Words(file)
		return nil
	})
	return words, err
}

func namesNobody(words string, root dossier.State) bool {
	words = bare(words)
	has := func(s string) bool { return s != "" && strings.Contains(words, bare(s)) }
	isNamed := func(p party.Person) bool { return has(p.Name) }
	return words != "" && !has(root.Code) && !slices.ContainsFunc(party.Of(root.Submission), isNamed)
}
