// Package history seeds a demo: it makes up three months of a province's work, and has the offices do it.
//
// Every dossier is a story, which reads from its filing to its rating and waits for working time in between. All
// stories share one clock, which skips from act to act. An act is a use case of package office or a form post of the
// desk, by a member of staff who has the role for it. So nothing is stored that a real office could not have stored.
//
// When the clock reaches the present, each story ends where it is. Some are staged to be somewhere then: late, due
// today, or waiting for somebody. The same seed and day give the same people and stories; keys, chain ids
// and the order of outgoing numbers within an hour differ.
//
// All people, numbers and texts are made up, and were written by a model. Fees are the catalogue's. Where it leaves a
// fee to the province, the offices enter a rate of nothing, and say that this is for the demo.
package history

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"motcua/cmd/internal/demo/specimen"
	"motcua/cmd/internal/demo/timeline"
	"motcua/directory"
	"motcua/node/office"
)

// Province is where a history happens. All fields are required.
type Province struct {
	// Home, Ward and Island are communes. Centre takes dossiers for Finance, and Land decides for the communes.
	Home, Ward, Island, Centre, Finance, Land *Office
	// Committee oversees them all. It has no dossiers of its own.
	Committee *Office
	// Citizen lives in Home, and gets some dossiers of her own. Her identity number is of a woman born in 1990.
	Citizen directory.Account
	// Steward proposes changes at the Centre that a second person has to approve.
	Steward directory.Account
	// Password is the steward's.
	Password string
	// Register makes the account of a citizen. It may be called again after an error.
	Register func(context.Context, directory.Account) error
	// SkipTo moves the clock of all offices forward, unless that time has passed.
	SkipTo func(time.Time)
	// Progress is told of each working day that is done.
	Progress func(day, days, dossiers int)
}

// Office is a running node with its staff.
type Office struct {
	*office.Office
	// Addr is where its pages listen, and Portal the URL that people type.
	Addr, Portal string
	// Session signs a member of staff in, and returns the value of the desk's cookie.
	Session func(directory.Account) (string, error)
	// The first of the specialists is for justice, the second for land and building, the third for social affairs.
	// The last of the signatories is the head. An office that only passes dossiers on needs no specialist.
	Clerks, Specialists, Signatories []Officer
}

// Officer is a member of staff.
type Officer struct {
	directory.Account
	Title string
}

func (o *Office) head() Officer { return o.Signatories[len(o.Signatories)-1] }

// deputy confirms what the head may not do alone.
func (o *Office) deputy() Officer {
	if len(o.Signatories) > 1 {
		return o.Signatories[0]
	}
	return o.Clerks[0]
}

// director runs the stories.
type director struct {
	Province
	ctx     context.Context
	seed    uint64
	hours   timeline.Timetable
	browser browser
	// scanners are the idle ones, and signatories what the signing programs have said of an account.
	scanners    chan *specimen.Scanner
	signatories sync.Map

	dossiers, tokens atomic.Int64
}

// Make fills the days from tomorrow, by the offices' clock, until a present. It leaves the clock before that.
func Make(ctx context.Context, p Province, seed uint64, present time.Time) error {
	days, err := p.Home.Days()
	if err != nil {
		return err
	}
	d := &director{Province: p, ctx: ctx, seed: seed, browser: newBrowser()}
	defer d.browser.CloseIdleConnections()
	d.hours = timeline.NewTimetable(days, p.Home.Today().AddDays(1), present)
	d.scanners = make(chan *specimen.Scanner, 2)
	for range cap(d.scanners) {
		scanner, err := specimen.NewScanner()
		if err != nil {
			return err
		}
		d.scanners <- scanner
	}
	scenes, err := d.script()
	if err != nil {
		return err
	}
	threads := timeline.Scheduler{Present: present, SkipTo: p.SkipTo}
	threads.Spawn("the offices' days", d.routine)
	for i, sc := range scenes {
		name := fmt.Sprintf("story %d (%s at %s)", i, cmp.Or(sc.procedure.code, books[sc.certifies].name), sc.at.Code)
		threads.Spawn(name, d.newStory(i, sc).play)
	}
	if err := threads.Run(ctx); err != nil {
		return err
	}
	d.SkipTo(present.Add(-timeline.SlotTime))
	return d.finish()
}

// token is the identity of one act.
func (d *director) token() string {
	return fmt.Sprintf("history-%d", d.tokens.Add(1))
}

// parcelTime bounds, in real time, how long a parcel may take on a busy machine.
const parcelTime = 5 * time.Minute

// await holds the clock until a parcel has had its effect.
func (d *director) await(what string, has func() bool) error {
	for begun := time.Now(); !has(); time.Sleep(time.Millisecond) {
		if time.Since(begun) > parcelTime || d.ctx.Err() != nil {
			return fmt.Errorf("%s has not arrived: %w", what, cmp.Or(d.ctx.Err(), context.DeadlineExceeded))
		}
	}
	return nil
}

func (d *director) offices() []*Office {
	return []*Office{d.Home, d.Ward, d.Island, d.Centre, d.Finance, d.Land, d.Committee}
}

// officeOf returns nil for an office that does not run.
func (d *director) officeOf(code string) *Office {
	for _, o := range d.offices() {
		if string(o.Code) == code {
			return o
		}
	}
	return nil
}
