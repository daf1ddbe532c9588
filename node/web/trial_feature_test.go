package web

import (
	"context"
	"fmt"
	"net/http/httptest"
	"slices"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/records/destruction"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer"
	"motcua/node/testkit/officetest"
	"motcua/node/web/site"
	"motcua/replication/job"
)

// Both tables have a row for each dossier, under its id. Only the declarations tell them apart.
const (
	trialRemarks store.Book[bool] = "trial/remarks"
	trialTally   store.Book[bool] = "trial/tally"
)

// trialFeature is a feature that package office does not know.
type trialFeature struct{ store *store.Store }

func mountTrialFeature(h *site.Host) {
	f := trialFeature{h.Office.Store}
	h.Office.Declare(module.Module{
		Name:      "trial",
		Jobs:      func() []job.Job { return []job.Job{{Name: "trial/note", Do: f.note, Every: time.Hour}} },
		Questions: peer.Topics{"trial/count": peer.Serving(f.count)},
		Tables: []lifecycle.Table{
			lifecycle.DossierCache(lifecycle.Book(trialRemarks), lifecycle.Dossier(lifecycle.ByName)),
			lifecycle.Cache(lifecycle.Book(trialTally)),
		},
	})
	h.Desk("GET /desk/trial/{table}", func(c *site.Request, _ directory.Account) error {
		rows, err := f.count(c.R.Context(), "", c.R.PathValue("table"))
		fmt.Fprintf(c.W, "rows: %d", rows)
		return err
	})
}

func (f trialFeature) note(ctx context.Context) error {
	return f.store.Update(ctx, func(tx *store.Tx) error {
		rows, _, err := tx.Rows().Newest("", 10)
		for _, row := range rows {
			for _, table := range []store.Book[bool]{trialRemarks, trialTally} {
				if err := table.Put(tx, row.Chain.String(), true); err != nil {
					return err
				}
			}
		}
		return err
	})
}

func (f trialFeature) count(_ context.Context, _, table string) (rows int, err error) {
	err = f.store.View(func(tx *store.Tx) error {
		rows, err = store.BookPlace("trial/" + table).Count(tx)
		return err
	})
	return rows, err
}

func TestAFeatureNeedsOnlyItsDeclaration(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	p := newProvince(t)
	p.staff("xa", commune)
	p.staff("pho", commune)
	n := p.nodes[commune]
	h := officetest.MustOf(site.NewHost(n.Office, n.tables(nil)))
	must(t, MountFeatures(h))
	mountTrialFeature(h)
	server := httptest.NewServer(h.Handler())
	defer server.Close()
	n.url = server.URL
	hasRows := func(table string, want int) {
		t.Helper()
		n.officer(t, "xa").get("/vi/desk/trial/" + table).sees(fmt.Sprint("rows: ", want))
		got, err := peer.Call[int](ctx, &p.nodes[island].Asker, string(commune), "trial/count", table)
		must(t, err)
		if got != want {
			t.Errorf("another office is told of %d rows in %s, want %d", got, table, want)
		}
	}

	hai := n.registered(t, "hai")
	file(t, hai, "") // this one stays open
	hai.get("/vi/dossiers/" + file(t, hai, "")).link("/withdraw").fill("/withdraw")
	hasRows("remarks", 0)
	jobs := n.FeatureJobs()
	i := slices.IndexFunc(jobs, func(j job.Job) bool { return j.Name == "trial/note" })
	if i < 0 {
		t.Fatal("the office does not run the job")
	}
	must(t, jobs[i].Do(ctx))
	hasRows("remarks", 2)
	hasRows("tally", 2)

	p.later(3 * 365 * 24 * time.Hour)
	list, err := n.Disposal.Propose(ctx, p.Accounts["xa"], []string{"class-not_accepted-2026"}, "list")
	must(t, err)
	must(t, n.Disposal.Approve(ctx, p.Accounts["xa"], list, ""))
	must(t, n.Disposal.Approve(ctx, p.Accounts["pho"], list, "5/QĐ-UBND"))
	p.later(destruction.Wait)
	must(t, n.Disposal.CarryOut(ctx))
	must(t, n.Eraser.Erase(ctx))
	hasRows("remarks", 1)
	hasRows("tally", 2)
}
