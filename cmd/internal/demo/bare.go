package demo

import (
	"cmp"
	"context"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/demo/process"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/server"
	"motcua/node/account/session"
)

// Bare is a province of any size for measuring, without the mocks of outside systems.
type Bare struct {
	*Demo
	Password string // of mc.SLUG and cv.SLUG, at all offices but the centre
}

// FoundBare founds a province of three tiers with so many offices, in an empty folder. Only its directory runs.
func FoundBare(ctx context.Context, o Options, offices int) (*Bare, error) {
	b := &Bare{&Demo{dir: o.Dir, procs: map[string]*serverProcess{}}, session.FirstPassword()}
	if err := b.found(ctx, o, offices); err != nil {
		b.Close()
		return nil, err
	}
	return b, nil
}

func (b *Bare) found(ctx context.Context, o Options, offices int) error {
	if _, err := b.openFolder(o); err != nil {
		return err
	}
	all := b.Plan.everyOffice()
	all = all[:min(offices, len(all))]
	b.Plan.Offices = all
	b.addProcesses(o)
	f := founder{demo: b.Demo}
	if err := cmp.Or(b.portsFree(), b.pathsFit(), b.makeScanFolders(), f.directory()); err != nil {
		return err
	}
	if err := b.startAll(b.serverNames()); err != nil {
		return err
	}
	b.Plan.Offices = all[:1] // the others share one password: hashing 500 would take longer than all the rest
	errCentre := f.province(ctx, f.tables())
	b.Plan.Offices = all
	verifier, errHash := session.NewPasswords(1).Hash(ctx, b.Password)
	tool, err := adminsocket.NewClient(b.folder(b.Plan.Servers[0].Name))
	if err = cmp.Or(errCentre, errHash, err); err != nil {
		return err
	}
	return inTurns(all[1:], 12, func(o OfficePlan) error { // the directory serves few strangers of one address
		return cmp.Or(addStaff(ctx, tool, o, verifier), f.enrol(ctx, o))
	})
}

// everyOffice lists the centre, each district followed by its communes, and then the rest. So any beginning of the
// list is a province that can work.
func (p Plan) everyOffice() []OfficePlan {
	place := func(o directory.Office) string {
		switch o.Level {
		case "district":
			return string(o.Code)
		case "commune":
			return string(o.Parent + "/" + o.Code)
		}
		return "~"
	}
	offices := slices.SortedStableFunc(slices.Values(khanhhoa.Offices()), func(a, b directory.Office) int {
		return strings.Compare(place(a), place(b))
	})
	out := []OfficePlan{p.Offices[0]}
	first := int(netip.MustParseAddrPort(out[0].Addr).Port())
	for _, o := range offices {
		if o.Code != out[0].Code {
			slug := strings.ToLower(string(o.Code))
			out = append(out, OfficePlan{
				Code: o.Code, Slug: slug, Name: o.NameOn(p.Founded).VI, Addr: address(first + len(out)),
			})
		}
	}
	return out
}

func addStaff(ctx context.Context, tool *adminsocket.Client, o OfficePlan, verifier string) error {
	for _, r := range demoRoles {
		a := staffAccount(r.prefix+o.Slug, demoName(r.name), o.Code, r.roles)
		if err := tool.Post(ctx, "/account", server.AccountRequest{Account: a, Verifier: verifier}, nil); err != nil {
			return fmt.Errorf("make account %s: %w", a.Login, err)
		}
	}
	return nil
}

// StopOffices ends the nodes in good order.
func (b *Bare) StopOffices() {
	each(b.officeNames(), func(n string) error { b.procs[n].Stop(6 * stopGrace); return nil })
}

// PID is the process of a server or of an office's code, 0 while it is stopped.
func (b *Bare) PID(name string) int { return b.procs[name].Machine.(*process.Process).PID() }

// inTurns is [each] with at most so many at once.
func inTurns[T any](items []T, atOnce int, f func(T) error) error {
	turns := make(chan struct{}, atOnce)
	return each(items, func(item T) error {
		turns <- struct{}{}
		defer func() { <-turns }()
		return f(item)
	})
}
