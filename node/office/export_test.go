package office

import (
	"context"
	"time"

	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/replication"
	"motcua/replication/job"
)

// The tests stand outside the package, because officetest imports it. This is what they need from inside.

const (
	DraftLife   = 60 * 24 * time.Hour
	MaxHeld     = ledger.MaxHeld
	ReportEvery = reportEvery
	RetellPage  = retellPage
)

var RetellPart = retellPart

// Assemble wires an office that stores no file.
func Assemble(c Config) *Office {
	c.Blobs = blob.New(nil)
	return assemble(c)
}

type Retold = retold

func (dr *Drafts) ChangeDraft(
	ctx context.Context, c env.Citizen, id string, f func(*store.Tx, *ledger.Draft) error,
) error {
	return dr.changeDraft(ctx, c, id, f)
}

func (dr *Drafts) SweepDrafts(ctx context.Context) { dr.sweepDrafts(ctx) }

func (o *Office) ReportOnce(ctx context.Context) { o.report(ctx) }

func (o *Office) RunReports(ctx context.Context) { job.Run(ctx, o.Log, o.reportJob()) }

func (ps *Post) PackAnew(ctx context.Context, w store.Waiting) (ledger.Outgoing, error) {
	return ps.packAnew(ctx, w)
}

func (ps *Post) Repack(ctx context.Context) { ps.repack(ctx) }

func (ps *Post) Stranded(p replication.Parcel) bool { return ps.stranded(p) }

func (o *Office) SweepBlobs(ctx context.Context, before time.Time) { o.sweepBlobs(ctx, before) }

func (o *Office) SweepHourly(ctx context.Context) error { return o.sweep(ctx, sweepAllEvery) }

func (o *Office) Sweep(ctx context.Context) { o.sweep(ctx, 0) }
