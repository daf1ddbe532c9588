package history

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"motcua/cmd/internal/demo"
	"motcua/cmd/internal/demo/timeline"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/command"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator/published"
	"motcua/node/payment"
	"motcua/node/payment/reconcile"
	"motcua/node/store/countersign"
)

// routine is what the offices do beside their dossiers.
func (d *director) routine(wait timeline.WaitFunc) error {
	communes, days := []*Office{d.Home, d.Ward, d.Island}, d.hours.WorkingDays()
	year := days[0][:4]
	evening := func(day directory.Date) time.Time { return d.hours.Days.End(day).Add(timeline.SlotTime) }
	if err := wait(timeline.Wake{At: days[0].Time(), Alone: true}); err != nil {
		return err
	}
	if err := all(communes, func(o *Office) error { return d.openOffice(o, days[0]) }); err != nil {
		return err
	}
	for i, day := range days {
		if err := wait(timeline.Wake{At: evening(day), Alone: true}); err != nil {
			return err
		}
		// The head has yet to take the cash of the last evening.
		takesCash := i+1 < len(days) && evening(days[i+1]).Before(d.hours.Present)
		if err := inParallel(d.offices(), func(o *Office) error { return d.evening(o, day, takesCash) }); err != nil {
			return err
		}
		if day[:4] != year && day[5:] >= "01-06" {
			if err := all(communes, func(o *Office) error { return d.closeBooks(o, year) }); err != nil {
				return err
			}
			year = day[:4]
		}
		d.Progress(i+1, len(days), int(d.dossiers.Load()))
	}
	return nil
}

func all(offices []*Office, do func(*Office) error) error {
	for _, o := range offices {
		if err := do(o); err != nil {
			return fmt.Errorf("office %s: %w", o.Code, err)
		}
	}
	return nil
}

func inParallel(offices []*Office, do func(*Office) error) error {
	errs := make([]error, len(offices))
	var work sync.WaitGroup
	for i, o := range offices {
		work.Go(func() { errs[i] = all(only(o), do) })
	}
	work.Wait()
	return errors.Join(errs...)
}

// openOffice lets books and outgoing numbers go on from where the year has brought them on paper.
func (d *director) openOffice(o *Office, today directory.Date) error {
	if err := cmp.Or(d.openBooks(o, today), d.waiveUnknownFees(o, today)); err != nil || o == d.Island {
		return err
	}
	return o.Results.Outgoing.GoOnFrom(d.ctx, o.head().Account, "QĐ", uint32(today.Time().YearDay()))
}

// waiveUnknownFees enters a rate of nothing for each fee that the catalogue leaves to the province's council. The tour
// invents no amount.
func (d *director) waiveUnknownFees(o *Office, today directory.Date) error {
	for _, x := range []procedure{death, maritalStatus, landSale, landExchange, building, shop} {
		p, err := d.current(x)
		for _, fee := range p.Fees {
			if fee.ByRule && err == nil {
				err = o.Till.SetRate(d.ctx, o.head().Account, payment.OwnRate{
					Procedure: p.Code, Fee: fee.Name.VI, From: today, Basis: "Bản dùng thử không thu khoản này",
				})
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// longestBreak is how many days lie between two working days at most, but for holidays.
const longestBreak = 3

// evening closes the cash, and does the jobs that a node's timers would have started during the day.
func (d *director) evening(o *Office, day directory.Date, takesCash bool) error {
	_, open, err := o.Cash.Day(o.head().Account, day)
	if err != nil {
		return err
	}
	for _, c := range open {
		if err := d.closeCash(o, c, takesCash); err != nil {
			return err
		}
	}
	if err := d.uploadStatement(o, open); err != nil {
		return err
	}
	if published.MonthOf(day) != published.MonthOf(day.AddDays(-longestBreak)) {
		if err := o.Public.Sign(d.ctx); err != nil {
			return err
		}
	}
	if err := o.Watch.Sweep(d.ctx); err != nil {
		return err
	}
	const always = time.Nanosecond // also if the node's own timer has just shown the log: the night is skipped
	return demo.Retry(d.ctx, func() error { return o.Prover.ShowLog(d.ctx, always) })
}

// uploadStatement has the bank report the transfers that the clerks have recorded.
func (d *director) uploadStatement(o *Office, closings []payment.Closing) error {
	var lines []reconcile.Transfer
	for _, c := range closings {
		for _, e := range c.Entries {
			if e.Means == dossier.Transfer && e.Sum > 0 {
				reference := dossier.Reference(e.Code)
				n := reconcile.Notice{Amount: uint64(e.Sum), At: c.Day.Time().UnixMilli(), Text: payment.PurposeOf(e.Code)}
				lines = append(lines, reconcile.Transfer{Notice: n, Reference: "FT" + reference[2:]})
			}
		}
	}
	if len(lines) == 0 {
		return nil
	}

	_, err := o.Credits.Import(d.ctx, o.head().Account, lines)
	if rule, _ := errors.AsType[*dossier.Rule](err); rule != nil && rule.Code == countersign.RuleSecondOfficer {
		if err := d.browser.confirm(d.ctx, o, o.deputy()); err != nil {
			return fmt.Errorf("confirm a statement: %w", err)
		}
		_, err = o.Credits.Import(d.ctx, o.head().Account, lines)
	}
	if err != nil {
		return fmt.Errorf("upload a statement: %w", err)
	}
	return o.Credits.Turn(d.ctx)
}

func (d *director) closeCash(o *Office, c payment.Closing, taken bool) error {
	clerk := o.Clerks[slices.IndexFunc(o.Clerks, func(x Officer) bool { return x.ID == c.Cashier })]
	count := payment.Count{Amount: uint64(c.Sum(dossier.Cash))}
	handing := payment.Handing{Day: c.Day, Count: count, To: o.head().Name}
	name, err := o.Cash.Close(d.ctx, clerk.Account, handing, d.token())
	if err != nil || !taken {
		return err
	}
	return o.Cash.TakeOver(d.ctx, o.head().Account, name, count)
}

// finish brings the directory and the offices above up to date, and leaves work for the province's people.
func (d *director) finish() error {
	err := inParallel(d.offices(), func(o *Office) error {
		return demo.Retry(d.ctx, func() error { return d.report(o) })
	})
	if err != nil {
		return err
	}
	if err := inParallel(d.offices(), d.gatherMonths); err != nil {
		return err
	}
	return d.proposeChanges()
}

// report does the jobs with which an office tells others of its work.
func (d *director) report(o *Office) error {
	errs := []error{o.ReportTracks(d.ctx), o.Watch.Sweep(d.ctx), o.Prover.ShowLog(d.ctx, time.Nanosecond)}
	errs = append(errs, o.Outreach.Follow(d.ctx))
	for _, j := range o.Figures.Jobs() {
		errs = append(errs, j.Do(d.ctx))
	}
	return errors.Join(append(errs, o.Public.Sign(d.ctx))...)
}

// gatherMonths brings an office's portal what the others have published.
func (d *director) gatherMonths(o *Office) error {
	return all(d.offices(), func(other *Office) error {
		if other == o {
			return nil
		}
		return demo.Retry(d.ctx, func() error { return o.Public.Ask(d.ctx, other.Code) })
	})
}

// proposeChanges leaves one proposal for an editor of the catalogue, and one for a registrar of offices.
func (d *director) proposeChanges() error {
	from := d.Home.Today().AddDays(30) // a proposal lapses on its day
	p, err := d.current(maritalStatus)
	if err != nil {
		return err
	}
	p.Version, p.Valid.From = p.Version+1, from
	p.Synonyms = append(slices.Clip(p.Synonyms), "giấy chưa vợ", "giấy chưa chồng")
	const decision = "Văn bản mẫu số 02"
	const moreNames = "Thêm cách gọi mà người dân hay dùng khi tìm."
	moved := command.OfficeChange{
		Kind: directory.ActContact, Office: d.Ward.Code, Phone: "0258 000 0001",
		Address: directory.Text{VI: "Tầng 1, trụ sở phường Nha Trang", EN: "Ground floor of the ward's seat"},
	}
	ctx := d.Centre.Accounts.WithPassword(d.ctx, d.Steward.ID, d.Password)
	for _, order := range []admin.Order{{
		Terms:      directory.Terms{Decision: decision, From: from, Note: moreNames},
		Procedures: only(p),
	}, {
		Terms:   directory.Terms{Decision: decision, From: from, Note: "Bộ phận Một cửa chuyển xuống tầng 1."},
		Offices: &command.ChangeOffices{On: from, Decision: decision, Offices: only(moved)},
	}} {
		order.Once = d.token()
		err := demo.Retry(ctx, func() error {
			return d.Centre.Centre.As(d.Steward).Post(ctx, "/proposals", order, new(directory.Proposal))
		})
		if err != nil {
			return fmt.Errorf("propose a change: %w", err)
		}
	}
	return nil
}
