package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime/debug"
	"sync"
	"time"

	"motcua/cmd/internal/export"
	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/backup"
	"motcua/node/backup/scrub"
	"motcua/node/integration/dataset"
	"motcua/node/office"
	"motcua/node/oversight/statistics"
	"motcua/node/store"
)

// readings measures the work that goes through many dossiers. It runs in this process, at full speed. The quick
// parts come first.
func (r *deskRun) readings(ctx context.Context) error {
	return r.office.inProcess(func(o *office.Office) error {
		if err := o.Store.Care().Tend(ctx); err != nil { // it waits for the check of the tables
			return err
		}
		for _, part := range []struct {
			name string
			read func(context.Context, *office.Office) error
		}{
			{"report of a year", r.report}, {"whole backup", backUp}, {"rewrite", rewrite},
			{"export to Parquet", r.export}, {"weekly reading", r.readThrough}, {"whole audit", auditAll},
		} {
			if err := r.measure(ctx, part.name, func() error { return part.read(ctx, o) }); err != nil {
				return fmt.Errorf("%s: %w", part.name, err)
			}
		}
		return nil
	})
}

// measure reports the time of some work, its processor time for each dossier, and the peak of anonymous memory.
func (r *deskRun) measure(ctx context.Context, name string, work func() error) error {
	r.Progress(name)
	debug.FreeOSMemory()
	ctx, stop := context.WithCancel(ctx)
	var peak float64
	var watching sync.WaitGroup
	watching.Go(func() {
		for ; peak == 0 || ctx.Err() == nil; pause(ctx, 20*time.Millisecond) {
			use, err := memoryOf(os.Getpid())
			if peak = max(peak, use.anonymous); err != nil || use.anonymous == 0 {
				return
			}
		}
	})
	began := time.Now()
	before, errBefore := processorOf(os.Getpid())
	err := work()
	took := time.Since(began)
	after, errAfter := processorOf(os.Getpid())
	stop()
	watching.Wait()
	if err = errors.Join(err, errBefore, errAfter); err != nil {
		return err
	}
	cost := float64((after - before).Microseconds()) / float64(r.size)
	return emitAll(r.emit,
		newMeasure(name, "s", took.Seconds()),
		newMeasure(name+", processor time a dossier", "µs", cost),
		newMeasure(name+", peak of anonymous memory", "MiB", peak))
}

func (r *deskRun) report(_ context.Context, o *office.Office) error {
	last := directory.DateOf(r.now)
	year := statistics.Query{From: last.AddDays(1 - statistics.MaxDays), To: last}
	table, err := o.Figures.Count(officer(0, directory.Signatory), year)
	if err == nil && len(table.Lines) == 0 {
		err = errors.New("it counts no dossier")
	}
	return err
}

// backUp packs and seals the first segment of a backup, which has the whole store, and sends it nowhere.
func backUp(ctx context.Context, o *office.Office) error {
	sealed := encrypt.NewCipher(encrypt.NewKey()).Encrypter(io.Discard, 64<<10)
	err := backup.PackWhole(ctx, sealed, o.Store)
	return errors.Join(err, sealed.Close())
}

func rewrite(ctx context.Context, o *office.Office) error { return o.Store.Rewrite(ctx) }

func auditAll(ctx context.Context, o *office.Office) error {
	report, err := o.SelfAudit().Whole(ctx)
	for _, check := range report.Checks {
		if check.Error != "" {
			return errors.New(check.Error)
		}
	}
	return err
}

// readThrough checks all files, values and signatures as the weekly reading does, without its pauses.
func (r *deskRun) readThrough(ctx context.Context, o *office.Office) error {
	own := func(digest.Digest) (*signed.PublicKey, bool) { return o.Key().Public(), true }
	err, signed := o.Store.Care().CheckFiles(ctx, nil), 0
	for page, first := (store.Page{}), true; err == nil && (first || page.Next != ""); first = false {
		page, err = o.Store.Care().Page(page.Next)
		for _, e := range page.Entries {
			verified, damaged := scrub.Check(e, own)
			if damaged {
				return fmt.Errorf("%s is damaged", e.Subject())
			}
			if verified {
				signed++
			}
		}
		err = errors.Join(err, ctx.Err())
	}
	if err == nil && signed < 2*r.size {
		err = fmt.Errorf("only %d signed records in %d dossiers", signed, r.size)
	}
	return err
}

// exporting is the node as an export asks it.
type exporting struct{ dataset.Source }

func (e exporting) Settle(_ context.Context, t dataset.Terms) (dataset.Terms, error) {
	return e.Source.Settle(t)
}

func (r *deskRun) export(ctx context.Context, o *office.Office) error {
	return inScratch(filepath.Dir(r.office.Dir), func(dir string) (err error) {
		var written int
		job := export.Job{
			Node:  exporting{dataset.Source{Env: o.Env, Ledger: &o.Ledger, Looks: &o.Looks}},
			Terms: dataset.Terms{Purpose: dataset.Statistics}, Once: true,
			Done: func(done export.Report) { written = done.Dossiers },
		}
		if job.Target, err = export.ParseTarget("parquet:" + dir); err == nil {
			err = job.Run(ctx)
		}
		if err == nil && written < r.size {
			err = fmt.Errorf("only %d of %d dossiers were written", written, r.size)
		}
		return err
	})
}
