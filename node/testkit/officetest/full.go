package officetest

import (
	"context"
	"testing"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/office"
)

// NewFullProvince returns a province whose directory publishes the tables of full and also changes accounts. It has no
// node until [Province.Enrol]. The province keeps the pointer, so a test steers it through the fields of full.
func NewFullProvince(t *testing.T, full *FullSetup) *Province {
	full.ResetCodes = map[string]string{}

	p := emptyProvince(t)
	p.full = full
	return p
}

// configureFull connects an office to what only the directory of a full province has.
func (n *Node) configureFull(cfg *office.Config) {
	p := n.Province
	s := fullCalls{p.Calls(cfg.Code)}
	cfg.People = account.Servers{Logins: s, Doors: s, Own: s, Factors: s, Grants: s, Access: s, Vouchers: s}
	cfg.Tracks = s
	cfg.Numbers = s
	cfg.Province = charted{p, n}

	if p.full.Configure != nil {
		p.full.Configure(cfg)
	}
}

// plentyOfSpace is the free space, in bytes, of a disk that no test has filled.
const plentyOfSpace = 1 << 40

// freeBytes returns the free space on an office's disk.
func (p *Province) freeBytes(code directory.OfficeCode) uint64 {
	if p.full == nil {
		return plentyOfSpace
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	if free, limited := p.full.FreeBytes[code]; limited {
		return free
	}
	return plentyOfSpace
}

// fullCalls are the directory servers of a full province. Unlike Calls, they answer the lookup of an
// offline office with ErrLine alone.
type fullCalls struct{ Calls }

// whileOnline runs f under the province's lock, or returns ErrLine if the office cannot reach the directory.
func (c Calls) whileOnline(f func() error) error {
	c.Province.mu.Lock()
	defer c.Province.mu.Unlock()

	if err := c.lineLocked(); err != nil {
		return err
	}
	return f()
}

// AccountByID implements account.Logins.
func (c fullCalls) AccountByID(ctx context.Context, id directory.AccountID) (directory.Account, error) {
	if err := c.Line(); err != nil {
		return directory.Account{}, err
	}
	return c.Calls.AccountByID(ctx, id)
}

// Lookup implements query.Tracks. Like the directory, it does not reveal a track's checks.
func (c fullCalls) Lookup(ctx context.Context, code string) (directory.Track, error) {
	if err := c.Line(); err != nil {
		return directory.Track{}, err
	}

	track, err := c.Calls.Lookup(ctx, code)
	track.Checks = nil
	return track, err
}

// ReportSought implements statistics.Numbers. It keeps the last report.
func (c fullCalls) ReportSought(_ context.Context, all []directory.Sought) error {
	return c.whileOnline(func() error {
		c.Province.full.Sought = all
		return directory.ValidSought(all)
	})
}
