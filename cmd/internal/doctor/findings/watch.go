package findings

import (
	"context"
	"log/slog"
	"path/filepath"
	"reflect"
	"slices"
	"sync"
	"time"

	"motcua/cmd/internal/doctor"
	"motcua/cmd/internal/host"
	"motcua/directory"
	"motcua/directory/health"
	"motcua/directory/settings"
	"motcua/replication/job"
)

const (
	lookEvery = 2 * time.Minute
	lookAgain = 10 * time.Second // after the start, and at a trouble that was seen only once
)

// Watcher judges a server from inside its process.
type Watcher struct {
	// ProvinceMail returns the province's mail server and its password. Only a directory server sets it.
	ProvinceMail func() (settings.Mail, []byte, error)

	server Server
	log    *slog.Logger
	wake   job.Signal
	last   []trouble // of the previous look

	mu            sync.Mutex
	record, saved record
	changes       changes
	ended         timers // of accepted risks that are not found any more
}

// NewWatcher reads what was accepted and told before.
func NewWatcher(s Server, log *slog.Logger) *Watcher {
	return &Watcher{server: s, log: log, record: s.load(), saved: s.load()}
}

// Job looks at the server. While nothing changes, it writes nothing and sends nothing off the machine.
func (w *Watcher) Job() job.Job {
	return job.Job{Name: "findings/watch", Step: w.look, Delay: lookAgain, Wake: w.wake.Sent, Rest: lookAgain / 2}
}

func (w *Watcher) look(ctx context.Context) (next time.Duration, _ error) {
	items, err := w.judge(ctx)
	if err != nil || ctx.Err() != nil {
		return lookEvery, err
	}
	items, err = w.take(ctx, items, time.Now())

	// Pages leave out what has not lasted from one look to the next.
	last := w.last
	w.last = troublesOf(items)
	fresh := func(it Item) bool { return !it.isFine() && severityIn(last, it.Key) == 0 }
	next = lookEvery
	if slices.ContainsFunc(items, fresh) {
		next = lookAgain
	}
	w.show(ctx, slices.DeleteFunc(slices.Clone(items), fresh))

	if w.server.Kind == Host {
		if err := w.server.KeepSettings(ctx, items); err != nil {
			w.log.Warn("the pilot's settings are not backed up", "err", err)
		}
	}
	return next, err
}

func (w *Watcher) judge(ctx context.Context) ([]Item, error) {
	w.mu.Lock()
	unread := w.server.Kind == Directory && len(w.record.MailTo)+len(w.record.Accepted) == 0
	adrift := w.record.Adrift
	w.mu.Unlock()

	keeper := w.server.keeper()
	switch {
	case unread:
		return nil, nil
	case keeper == w.server:
		return w.server.judgeWith(ctx, adrift)
	}

	// A pilot's host reports everything but its own death.
	if err := keeper.get(ctx, "/hosted", nil); err != nil {
		return itemsOf("", "", doctor.Silent(Host, err)), nil
	}
	return nil, nil
}

// take reviews the findings of one look, and mails what has changed.
func (w *Watcher) take(ctx context.Context, items []Item, now time.Time) ([]Item, error) {
	w.mu.Lock()
	defer w.mu.Unlock()

	items = w.record.review(w.server, items)
	w.endAcceptances(items, now)
	w.mailChanges(ctx, items, now)
	return items, w.save() // a crash before this repeats the mail, and loses none
}

// endAcceptances drops those whose warning has gone, so that they cannot hide the next trouble of that kind.
func (w *Watcher) endAcceptances(items []Item, now time.Time) {
	var gone []trouble
	for i, a := range w.record.Accepted {
		warns := func(it Item) bool { return it.Key == a.Key && (it.Accepted != nil || !it.isFine()) }
		if slices.ContainsFunc(items, warns) {
			w.record.Accepted[i].Watched = true
		} else if a.Watched && !unknown(items, a.Key) {
			gone = append(gone, trouble{Key: a.Key})
		}
	}

	w.ended.keep(gone, now)
	w.record.Accepted = slices.DeleteFunc(w.record.Accepted, func(a Acceptance) bool {
		since, ok := w.ended[a.Key]
		return ok && now.Sub(since) >= betterAfter
	})
}

// save writes the record if it has changed. The caller holds the lock.
func (w *Watcher) save() error {
	if reflect.DeepEqual(w.record, w.saved) {
		return nil
	}
	if err := w.server.save(w.record); err != nil {
		return err
	}

	w.saved = w.record
	w.saved.Accepted = slices.Clone(w.record.Accepted)
	w.saved.Told = slices.Clone(w.record.Told)
	return nil
}

// offices are those that run on a host. A node has one, with the code "".
func (w *Watcher) offices(ctx context.Context) (codes []directory.OfficeCode) {
	if w.server.Kind == Node {
		return []directory.OfficeCode{""}
	}

	var s host.Status
	if keeper := w.server.keeper(); keeper.Kind != Host || keeper.get(ctx, "/hosted", &s) != nil {
		return nil
	}
	for _, o := range s.Offices {
		if o.State == host.Running {
			codes = append(codes, o.Office)
		}
	}
	return codes
}

func (w *Watcher) office(code directory.OfficeCode) Server {
	return Server{Node, filepath.Join(w.server.keeper().Dir, string(code))}
}

// show gives each office its own findings and those of the machine, for its pages.
func (w *Watcher) show(ctx context.Context, items []Item) {
	if w.server.Kind == Directory {
		return
	}
	items = slices.DeleteFunc(items, func(it Item) bool {
		suspicion := it.Check == "requests" || it.Check == "offices' logs" // against an office: for province IT alone
		return suspicion || it.isFine() && it.Accepted == nil
	})
	ctx, cancel := context.WithTimeout(ctx, askTime)
	defer cancel()

	var work sync.WaitGroup
	for _, code := range w.offices(ctx) {
		var list []health.Finding
		for _, it := range items {
			if it.Office == "" || it.Office == code {
				list = append(list, health.Finding{
					Grade: it.Grade, Name: it.name(), Words: it.words(), Do: w.server.fitRemedy(it),
				})
			}
		}
		work.Go(func() {
			if err := w.office(code).post(ctx, "/findings", list); err != nil {
				w.log.Debug("an office has not taken its findings", "office", code, "err", err)
			}
		})
	}
	work.Wait()
}
