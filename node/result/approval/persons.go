package approval

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/node/casework/subjects"
	"motcua/node/casework/warnings/personfact"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/dossier"
	"motcua/node/dossier/warning"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/module"
	"motcua/replication/job"
)

// personsJob keeps the index of persons. A check follows the latest changes itself, and wakes the job for more.
func (ds *Drafts) personsJob() job.Job {
	index := func(ctx context.Context) error { return ds.personIndex().CatchUp(ctx) }
	return job.Job{
		Name: "search/persons", Start: ds.indexOpenDrafts, Do: index, Every: time.Hour, Wake: ds.unindexed.Sent,
	}
}

// PersonsModule declares what offices tell each other of their decisions.
func (ds *Drafts) PersonsModule() module.Module { return ds.Persons.Module(ds.storedPersons()) }

func (ds *Drafts) storedPersons() personfact.Office {
	return personfact.Office{Env: ds.Env, Typed: ds.typedFor}
}

func (ds *Drafts) personIndex() subjects.Follower { return ds.Persons.Index(ds.storedPersons()) }

// indexOpenDrafts makes up for a crash after a draft was saved.
func (ds *Drafts) indexOpenDrafts(ctx context.Context) error {
	const rowsAtOnce = 200
	var open store.List
	for _, bucket := range ledger.Buckets() {
		open.Names = append(open.Names, string(bucket))
	}

	for from, more := store.Cursor(""), true; more; more = from != "" {
		var rows []store.Row
		err := ds.Store.View(func(t *store.Tx) (err error) {
			rows, from, err = t.Rows().List(open, from, rowsAtOnce)
			rows = slices.DeleteFunc(rows, func(row store.Row) bool {
				p, _, _ := proposals.Get(t, row.Chain.String()) // a damaged one names nobody
				return p.Typed == ""
			})
			return err
		})
		if err == nil {
			err = ds.personIndex().Add(ctx, rows...)
		}
		if err != nil {
			return fmt.Errorf("index the persons of drafts: %w", err)
		}
	}
	return nil
}

// indexDraft follows the saving of a draft, which the feed does not show.
func (ds *Drafts) indexDraft(ctx context.Context, row store.Row) {
	if err := ds.personIndex().Add(context.WithoutCancel(ctx), row); err != nil {
		ds.Log.Error("the persons of a draft are not indexed", "chain", row.Chain.Short(), "err", err)
	}
}

// warnOfPersons holds a subject against other dossiers. It is here because it reads their drafts.
func (ds *Drafts) warnOfPersons(ctx context.Context, s warning.Subject) (warning.List, error) {
	return ds.checkPersons(ctx, ds.storedPersons(), s)
}

// personWarnings is [Drafts.warnOfPersons] for a proposal that is not stored.
func (ds *Drafts) personWarnings(ctx context.Context, c *Case) (warning.List, error) {
	if c.Proposal.Outcome == dossier.Rejected {
		return nil, nil
	}
	typed := func(_, _ *dossier.State) (map[string]string, error) { return c.byMeaning(c.Proposal.Typed), nil }
	s := warning.Subject{Dossier: &c.State, Root: &c.Root}
	return ds.checkPersons(ctx, personfact.Office{Env: ds.Env, Typed: typed}, s)
}

func (ds *Drafts) checkPersons(ctx context.Context, o personfact.Office, s warning.Subject) (warning.List, error) {
	found, err := ds.Persons.Check(ctx, o, ds.storedPersons(), s)
	if errors.Is(err, personfact.ErrNotIndexed) {
		ds.unindexed.Send()
		return warning.List{warning.New(warning.Unchecked)}, nil
	}
	return found, err
}

// typedFor is what the stored proposal of a chain says, unless the dossier was corrected since.
func (ds *Drafts) typedFor(own, root *dossier.State) (map[string]string, error) {
	c := &Case{State: *own, Root: *root}
	if err := ds.readProposal(c); err != nil || c.Proposal.Typed == "" {
		return nil, err
	}

	c.Plan.Procedure, _ = ds.Catalogue.Procedure(root.Procedure, root.ProcVersion)
	c.document, _ = ds.Templates.documents().For(root.Procedure)
	if c.Proposal.Corrections < len(root.Corrections) {
		return c.byMeaning(ds.stillTyped(c)), nil
	}
	return c.byMeaning(c.Proposal.Typed), nil
}

// byMeaning also gives the blanks of a template the ids of the fields that they are like.
func (c *Case) byMeaning(typed Typed) map[string]string {
	values := typed.Values()
	for _, f := range c.document.Fields {
		if f.Like != "" && f.Kind != resulttemplate.Choice && values[f.ID] != "" {
			values[f.Like] = values[f.ID]
		}
	}
	return values
}
