package recovery

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/numbering"
)

// The codes that an office gives to dossiers: each is given once. The node counts them, and leases them ahead in the
// background (lease.go), because a node that was put back to a snapshot has forgotten its count. Only until the
// background has had its first try does an acceptance ask the directory itself. With the line cut the count alone
// decides; a code that is doubled then is found when stock is taken.

// reserveTime is how long an acceptance waits for the directory to keep a reservation. It may have no majority.
const reserveTime = 1500 * time.Millisecond

// CodeFor returns the dossier code for a submission: the one it was given before a loss, else the next free one. The
// change that accepts the submission stores that the code is given. Who asks again under the same name gets the same.
func (a *Auditor) CodeFor(
	ctx context.Context, c *ledger.Change, name digest.Digest, submission string,
) (string, error) {
	if err := a.Clock.Ready(); err != nil {
		return "", err
	}
	if err := a.Store.AskFence(ctx); err != nil { // a paused office uses up no code
		return "", err
	}
	if a.Registry != nil && !a.isSettled() {
		return a.askForCode(ctx, c, name, submission)
	}
	if earlier, err := a.earlierCode(submission, directory.Track{}); err != nil || earlier != "" {
		return earlier, err
	}
	n, err := a.count.take(a.Env, name, "")
	if err != nil {
		return "", err
	}
	c.Also(n.store)
	a.leasing.wake.Send()
	return n.code, nil
}

// askForCode is CodeFor on a node that may be an old copy: it asks the directory about the code, and reserves it.
func (a *Auditor) askForCode(
	ctx context.Context, c *ledger.Change, name digest.Digest, submission string,
) (string, error) {
	if err := a.Reach.Consult(ctx, a.learnLease); err != nil {
		a.Log.Debug("the lease of codes is not compared", "err", err)
	}
	for taken := ""; ; {
		n, err := a.count.take(a.Env, name, taken)
		if err != nil {
			return "", err
		}
		holder, own, answered := a.askAbout(ctx, n.code, submission)
		earlier, err := a.earlierCode(submission, own)
		if err != nil {
			return "", err
		}
		free := holder.Code == "" || holder.Submission() == submission
		if taken == "" && (!free || earlier != "") {
			if err := a.foundOldByCode(ctx, submission, free); err != nil {
				return "", err
			}
		}
		switch {
		case earlier != "":
			return earlier, nil
		case free && answered:
			return n.code, a.reserve(ctx, n, name, submission)
		case free:
			c.Also(n.store)
			return n.code, nil
		}
		taken = n.code
	}
}

// askAbout returns the directory's tracks of a dossier code and of a submission, zero where it has none or is silent.
func (a *Auditor) askAbout(ctx context.Context, code, submission string) (holder, own directory.Track, answered bool) {
	err := a.Reach.Consult(ctx, func(ctx context.Context) error {
		var errOwn, err error
		var asking sync.WaitGroup
		asking.Go(func() { own, _, errOwn = findTrack(ctx, a.Registry, submission) })
		holder, _, err = findTrack(ctx, a.Registry, code)
		asking.Wait()
		return cmp.Or(err, errOwn)
	})
	return holder, own, err == nil
}

// earlierCode returns the code that this office gave a submission and then forgot, "" for none. The applicant has it
// on a receipt. Known is the directory's track of the submission.
func (a *Auditor) earlierCode(submission string, known directory.Track) (code string, err error) {
	err = a.Store.View(func(t *store.Tx) (err error) {
		if known.Alias != submission {
			if known, _, err = ledger.LostTrack(t, submission); err != nil {
				return err
			}
		}
		if c, err := dossier.ParseCode(known.Code); err != nil || c.Office != a.Code {
			return nil
		}
		if _, err = t.Rows().ByCode(known.Code); errors.Is(err, store.ErrNotFound) {
			code, err = known.Code, nil
		}
		return err
	})
	return code, err
}

// foundOldByCode notes a loss that an acceptance has come upon, unless it is noted already.
func (a *Auditor) foundOldByCode(ctx context.Context, submission string, free bool) error {
	if free && ledger.SaysLost(a.Ledger.LostHere(submission, ledger.AnyTrack)) {
		return nil
	}
	if err := a.foundOld(ctx, 0); err != nil {
		return err
	}
	if a.Regainer.round.first != nil {
		// another office may keep the dossier, and accepting it again would fork its chain
		env.Wait(ctx, env.AskTime)
	}
	return nil
}

// reserve tells the directory of a code before anybody is given it: its track follows seconds later. That takes a
// commit of its own. Else a node that has crashed would find a code there of which it knows nothing, and take itself
// for an old copy.
func (a *Auditor) reserve(ctx context.Context, n number, name digest.Digest, submission string) error {
	if err := a.storeReserved(ctx, n, name); err != nil {
		return err
	}
	// A crash from here on leaves the code reserved for this submission alone.
	ctx, cancel := context.WithTimeout(ctx, reserveTime)
	defer cancel()
	tracks := []directory.Track{directory.Reservation(a.Code, n.code, submission)}
	if err := a.Registry.Report(ctx, tracks); err != nil {
		a.Log.Debug("code not reserved at the directory", "code", n.code, "err", err)
	}
	return nil
}

func (a *Auditor) storeReserved(ctx context.Context, n number, name digest.Digest) error {
	return a.Store.Update(ctx, func(t *store.Tx) error {
		return errors.Join(n.store(t), t.Set(reservedName(name), []byte(n.code)))
	})
}

// numbersOfMachine are set apart for each machine of an office on one day: a machine that was enrolled today in the
// place of a lost one does not know which numbers that one gave, and a code is never given twice.
const numbersOfMachine = 5000

// NotePlace finds out at the start whether the data were put back from a copy, by hand.
func (a *Auditor) NotePlace() {
	place, err := a.Store.Place()
	if err == nil {
		err = a.Store.UpdateEvenIfFull(context.Background(), func(t *store.Tx) error {
			last, known, err := t.Get(placeName)
			if err != nil || string(last) == place {
				return err
			}
			if known {
				a.Log.Warn("the data of this office were copied here, from a backup perhaps: " +
					"the dossiers of this day get higher numbers")
				err = errors.Join(a.setNumbersApart(t), ledger.SetCopied(t, a.Now()))
			}
			return errors.Join(err, t.Set(placeName, []byte(place)))
		})
	}
	if err != nil {
		a.Log.Error("it is not known whether this office's data were put back", "err", err)
	}
}

// setNumbersApart is for when data were lost. This machine may have given numbers today of which it knows nothing, on
// receipts that people hold, and perhaps nobody else knows them either: from now on the numbers of this day are from a
// range that begins the higher, the later it is.
func (a *Auditor) setNumbersApart(t *store.Tx) error {
	at, morning := a.Now(), a.Today().Time()
	from := numbering.Gap(morning.Year(), morning, at, 1) // below numbersOfMachine; the lease allows for repeated losses
	if err := t.Set(numbersFrom(a.Today()), binary.BigEndian.AppendUint32(nil, from)); err != nil {
		return err
	}
	return a.skipSheetNumbers(t, at)
}

// skipSheetNumbers leaves out the numbers that slips, letters and registers may have got since the last report.
func (a *Auditor) skipSheetNumbers(t *store.Tx, now time.Time) error {
	m, err := readBookmark(t)
	if ledger.UnlessDamaged(err) != nil {
		return err
	}
	year := now.In(directory.Zone).Year()
	gap, err := numbering.GapAfterLoss(t, year, m.At, now.UnixMilli())
	if err != nil {
		return err
	}
	return t.Prints().LeaveOut(string(a.Code), year, gap)
}

// numbersFrom names the setting that says after which number those of a day begin.
func numbersFrom(day directory.Date) string { return numbersPrefix + string(day) }
