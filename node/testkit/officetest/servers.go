package officetest

import (
	"context"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/base/sorting"
)

// Calls are the directory servers.
type Calls struct {
	Province *Province
	From     directory.OfficeCode
}

// Line is ErrLine while the line of the office is cut, or the directory is down.
func (c Calls) Line() error {
	c.Province.mu.Lock()
	defer c.Province.mu.Unlock()
	return c.lineLocked()
}

func (c Calls) lineLocked() error {
	down := c.Province.full != nil && c.Province.full.DirectoryDown
	if down || c.Province.Cut[c.From] {
		return ErrLine
	}
	return nil
}

// Register implements account.Logins.
func (c Calls) Register(_ context.Context, a directory.Account) (directory.Account, error) {
	c.Province.mu.Lock()
	defer c.Province.mu.Unlock()

	if err := c.lineLocked(); err != nil {
		return a, err
	}
	if old, ok := c.Province.Accounts[a.Login]; ok && old.ID != a.ID {
		return a, directory.Errorf("register", directory.Conflict, "taken")
	}
	c.Province.Accounts[a.Login] = a
	return a, nil
}

// SignIn implements account.Logins.
func (c Calls) SignIn(
	ctx context.Context, login string, derive func(context.Context, string) (string, error),
) (directory.Account, error) {
	if err := c.Line(); err != nil {
		return directory.Account{}, err
	}
	v, err := derive(ctx, "plain")
	if err != nil {
		return directory.Account{}, err
	}
	a, ok := c.Province.accountByLogin(login)
	if !ok || a.Verifier != v {
		return directory.Account{}, directory.Errorf("sign in", directory.Denied, "wrong")
	}
	return a, nil
}

// AccountByID implements account.Logins.
func (c Calls) AccountByID(_ context.Context, id directory.AccountID) (directory.Account, error) {
	c.Province.mu.Lock()
	defer c.Province.mu.Unlock()

	if a, ok := c.Province.accountByID(id); ok {
		a.Verifier = ""
		return a, c.lineLocked()
	}
	return directory.Account{}, errors.Join(c.lineLocked(), directory.Errorf("account", directory.NotFound, "none"))
}

// Prove implements query.Tracks.
func (c Calls) Prove(_ context.Context, code, lastFour string) (bool, error) {
	c.Province.mu.Lock()
	defer c.Province.mu.Unlock()

	for _, tr := range c.Province.Tracks {
		if (tr.Code == code || tr.Alias == code) && slices.Contains(tr.Checks, directory.TrackCheck(code, lastFour)) {
			return true, c.lineLocked()
		}
	}
	return false, c.lineLocked()
}

// ReportOpen implements statistics.Numbers.
func (c Calls) ReportOpen(_ context.Context, counts []directory.OpenCount) error {
	return c.whileOnline(func() error {
		c.Province.OpenCounts = append(c.Province.OpenCounts, counts)
		return nil
	})
}

// ReportSought implements statistics.Numbers. It keeps nothing.
func (c Calls) ReportSought(_ context.Context, all []directory.Sought) error {
	return directory.ValidSought(all)
}

// ReportFigures implements statistics.Numbers.
func (c Calls) ReportFigures(_ context.Context, months []directory.MonthFigures) error {
	return c.whileOnline(func() error {
		if err := directory.ValidMonths(months); err != nil {
			return err
		}
		c.Province.Months[c.From] = append(c.Province.Months[c.From], months)
		c.Province.toldAt[c.From] = c.Province.Now
		return nil
	})
}

// Figures implements statistics.Numbers.
func (c Calls) Figures(_ context.Context, m client.Months) (out []directory.OfficeFigures, err error) {
	c.Province.mu.Lock()
	defer c.Province.mu.Unlock()

	for _, code := range sorting.Keys(c.Province.Months) {
		f := directory.OfficeFigures{Office: code, At: c.Province.toldAt[code].UnixMilli()}
		for _, x := range c.Province.Months[code][len(c.Province.Months[code])-1] {
			if m.From <= x.Month && x.Month <= m.To {
				f.Months = append(f.Months, x)
			}
		}
		out = append(out, f)
	}
	return out, c.lineLocked()
}

// Staff returns all who ever had a role, as the directory does.
func (c Calls) Staff(_ context.Context, code directory.OfficeCode) (out []directory.Account, err error) {
	c.Province.mu.Lock()
	defer c.Province.mu.Unlock()

	for _, a := range c.Province.Accounts {
		for _, g := range a.Grants {
			if g.Office == code {
				c.Province.once[a.Login+" "+string(code)] = true
			}
		}
		if c.Province.once[a.Login+" "+string(code)] {
			out = append(out, a)
		}
	}
	return out, c.lineLocked()
}

// ReportAll implements office.Reports.
func (c Calls) ReportAll(
	ctx context.Context, pending func(string, int) ([]directory.Track, error), sent func([]directory.Track) error,
) error {
	ts, err := pending("", directory.MaxTrackBatch)
	if err == nil {
		err = c.Report(ctx, ts)
	}
	if err == nil {
		err = sent(ts)
	}
	return err
}

// Report keeps tracks by the rules of the directory.
func (c Calls) Report(_ context.Context, ts []directory.Track) error {
	c.Province.mu.Lock()
	defer c.Province.mu.Unlock()

	if err := c.lineLocked(); err != nil {
		return err
	}
	for _, tr := range ts {
		if tr.Root != "" && tr.Root != c.From {
			if slices.Contains(c.Province.Closed[c.From], tr.Root) {
				continue // a release, which these tables do not need
			}
			return directory.Errorf("report", directory.Denied, "root is %s", tr.Root)
		}
		key := tr.Code
		if c.Province.full != nil && !c.speaksFor(c.Province.Tracks[key].Root) {
			continue
		}
		if old, ok := c.Province.Tracks[key]; !ok || old.AsOf <= tr.AsOf && (tr.Root != "" || old.Root == "") {
			c.Province.Tracks[key] = tr
		}
		if tr.Alias != "" {
			delete(c.Province.Tracks, tr.Alias)
		}
	}
	return nil
}

// speaksFor tells whether the caller may replace a track with this root. An office does not speak for its successor.
func (c Calls) speaksFor(root directory.OfficeCode) bool {
	return root == "" || root == c.From || slices.Contains(c.Province.Closed[root], c.From)
}

// Lookup implements query.Tracks.
func (c Calls) Lookup(_ context.Context, code string) (directory.Track, error) {
	c.Province.mu.Lock()
	defer c.Province.mu.Unlock()

	for _, tr := range c.Province.Tracks {
		if tr.Code == code || tr.Alias == code {
			return tr, c.lineLocked()
		}
	}
	return directory.Track{}, errors.Join(c.lineLocked(), directory.Errorf("lookup", directory.NotFound, "none"))
}

// Mine implements query.Tracks.
func (c Calls) Mine(_ context.Context, id directory.AccountID) (out []directory.Track, err error) {
	c.Province.mu.Lock()
	defer c.Province.mu.Unlock()

	for _, tr := range c.Province.Tracks {
		if tr.Applicant == id {
			out = append(out, tr)
		}
	}
	return out, c.lineLocked()
}

// Calls returns the servers as one office reaches them.
func (p *Province) Calls(from directory.OfficeCode) Calls { return Calls{p, from} }

// ErrLine is the error of every call over a line that is cut.
var ErrLine = errors.New("line is cut")
