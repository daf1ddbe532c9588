package payment

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/payment/receipt"
	"motcua/node/store/consistency"
	"motcua/node/store/consistency/finding"
)

// summaries checks that the tax office is told of each receipt once, with its amount. A stand-in is not sent, so it
// counts only while the summary that it stands for is lost.
func (a auditor) summaries() error {
	numbers := map[directory.Date][]int{}
	told := map[receipt.Ref]uint64{} // đồng
	standIns := map[receipt.Ref]uint64{}
	twins, err := twinsIn(a.t, receiptsTitle)
	if err != nil {
		return err
	}

	toldIn := map[lineKey]string{}
	err = eachIn(a, reports, func(r Report) error {
		numbers[r.Summary.Day] = append(numbers[r.Summary.Day], r.Summary.Number)
		for _, line := range r.Summary.Lines {
			switch {
			case line.Status == receipt.Explained:
			case r.isStandIn():
				standIns[line.Ref] = line.Amount
			case twins.explain(toldIn[keyOfLine(line)], r.Name()):
				a.addTwins(twins, r.Summary.Day, "differs.summary_differs", toldIn[keyOfLine(line)], r.Name())
			default:
				told[line.Ref] += line.Amount
				toldIn[keyOfLine(line)] = r.Name()
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	err = a.eachReceipt(func(r receipt.Receipt) error {
		if r.AtProvider() || !a.days.Contains(r.Day()) {
			return nil
		}
		sum := cmp.Or(told[r.Ref], standIns[r.Ref])
		_, waits, err := unreported.Get(a.t, news{Day: r.Day(), Ref: r.Ref}.name())
		if waits {
			sum += r.Amount
		}
		if err == nil && sum != r.Amount && !a.mayBeDestroyed() {
			a.add(r.Day(), finding.Of("differs.summary_differs", r.Name()))
		}
		return err
	})
	return errors.Join(err, a.dailyNumbers("summary", numbers, a.mayBeDestroyed))
}

// cash holds each line of the signed closings against the takings, and their cash against the count.
func (a auditor) cash() error {
	var closed []Closing
	numbers := map[directory.Date][]int{}
	err := eachIn(a, closings, func(signed signed.Record) error {
		var c Closing
		err := cbor.Unmarshal(signed.Body, &c)
		closed = append(closed, c)
		numbers[c.Day] = append(numbers[c.Day], c.Number)
		return err
	})
	if err != nil {
		return err
	}

	markRepeats(closed)
	permanent := func() bool { return false }
	return errors.Join(a.closings(closed), a.dailyNumbers("closing", numbers, permanent))
}

func (a auditor) closings(closed []Closing) error {
	if len(closed) == 0 {
		return nil
	}
	all, _, err := a.takingsIn(a.t, a.days.From, a.days.To, anyRow)
	if err != nil {
		return err
	}
	twins, err := twinsIn(a.t, closingsTitle)
	if err != nil {
		return err
	}

	taken := map[digest.Digest]Taking{}
	for _, x := range all {
		taken[x.Event] = x
	}
	closedIn := map[digest.Digest]string{}
	for _, c := range closed {
		err = errors.Join(err, a.counted(c))
		for _, e := range c.Entries {
			if first := closedIn[e.Event]; twins.explain(first, c.Name()) {
				a.addTwins(twins, c.Day, "differs.closed_twice", first, c.Name())
			} else if first != "" {
				a.add(c.Day, finding.Of("differs.closed_twice", e.Receipt, first, c.Name()))
			}
			closedIn[e.Event] = c.Name()
			err = errors.Join(err, a.closedLine(c, e, taken[e.Event]))
		}
	}
	return err
}

// counted compares the cash that was counted with the book, until a leader has accounted for its day.
func (a auditor) counted(c Closing) error {
	cleared, err := clearanceOf(a.t, c.Day)
	if err != nil || cleared.At > 0 {
		return err
	}
	if c.Taken, err = takeOverOf(a.t, c); err != nil {
		return err
	}
	count := c.Count
	if c.Taken.At > 0 {
		count = c.Taken.Count
	}
	booked := uint64(c.toHandOver())
	if count.Amount == booked || c.countsRepeats(count) { // the twins are a difference of their own
		return nil
	}
	words := func(l i18n.Lang) string { return l.T("differs.cash_differs", l.Money(booked), l.Money(count.Amount)) }
	a.add(c.Day, consistency.Difference{
		Kind:    "cash_differs",
		Records: []string{c.Name()},
		What:    i18n.BothFrom(words),
		Remedy:  i18n.Both("differs.do.clear"),
		Page:    finding.Page(a.t, "/desk/cash/clear"),
	})
	return nil
}

// closedLine compares a line with its taking, which is zero if there is none.
func (a auditor) closedLine(c Closing, e Entry, x Taking) error {
	a.found.Compared++
	if x.Sum == e.Sum && x.Means == e.Means && directory.DateOf(x.At) == c.Day {
		return nil
	}
	if x.Event.IsZero() {
		row, _ := a.t.Rows().ByCode(e.Code) // that of a destroyed dossier comes with an error
		if known, err := a.knowsPayments(row, c.Day); !known {
			return err
		}
	}
	a.add(c.Day, finding.Of("differs.closing_differs", c.Name(), e.Receipt, e.Code))
	return nil
}

// dailyNumbers holds the numbers of each day against the counter of [nextOfDay], which is not inherited. A loss of
// data explains a gap, and so does a start without the backup target's answer.
func (a auditor) dailyNumbers(series string, kept map[directory.Date][]int, mayBeDestroyed func() bool) error {
	for day := a.days.From; day <= a.days.To && a.AreOwn(); day = day.AddDays(1) {
		last, err := a.t.LastNumber(series, string(day))
		if err != nil {
			return err
		}
		skipped, err := a.t.LastNumber(skippedCounter(series), string(day))
		if err != nil {
			return err
		}

		missing := int(skipped) + 1
		for slices.Contains(kept[day], missing) {
			missing++
		}
		if missing <= int(last) && a.loss < day.Time().UnixMilli() && !mayBeDestroyed() {
			a.add(day, finding.Of("differs.gap", fmt.Sprintf("%s-%03d", day, missing)))
		}
	}
	return nil
}
