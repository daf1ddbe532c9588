package outgoing

import (
	"context"
	"errors"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"motcua/directory"
	"motcua/node/dossier/letter"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/numbering"
)

// Settings are the office's choices. Keys are append only.
type Settings struct {
	// Office is its short name in signs. It is stored as "" while it follows the office's name.
	Office string `cbor:"1,keyasint"`
	// Clerks give the numbers. Without any, a document is issued when it is signed.
	Clerks []directory.AccountID `cbor:"2,keyasint"`
}

const settings = store.Book[Settings]("outgoing/settings")

// Head is the office's letterhead.
func (r *Register) Head() letter.Head { return letter.HeadAt(r.Code, r.Now(), r.Directory.Office) }

func (r *Register) shortName() string { return Abbreviate(r.Head().Name) }

func (r *Register) settings(t *store.Tx) (Settings, error) {
	s, _, err := settings.Get(t, "")
	if s.Office == "" {
		s.Office = r.shortName()
	}
	return s, err
}

// Settings reads the settings.
func (r *Register) Settings() (s Settings, err error) {
	return lifecycle.View(r.Store, r.settings)
}

// Staff lists who may be made a records clerk.
func (r *Register) Staff() ([]directory.Account, error) {
	return r.staff.Colleagues(directory.Account{})
}

// Leads tells whether somebody may change the settings: an admin, or a signatory.
func (r *Register) Leads(a directory.Account) bool { return r.rights.Leads(a) }

// IsClerk tells whether somebody is a records clerk of this office today.
func (r *Register) IsClerk(a directory.Account) bool {
	s, err := r.Settings()
	return err == nil && slices.Contains(s.Clerks, a.ID) && len(r.Roles(a)) > 0
}

// MayIssue tells whether somebody issues what waits for a records clerk. Where the office has none any more, those who
// lead it do.
func (r *Register) MayIssue(a directory.Account) bool {
	s, err := r.Settings()
	return r.IsClerk(a) || err == nil && len(s.Clerks) == 0 && r.Leads(a)
}

// MaySetLast tells whether somebody may set the last number of a series. While the data are known to be old and
// the backup has not answered, all staff may: the counter waits for nobody.
func (r *Register) MaySetLast(a directory.Account) bool {
	return r.Leads(a) || r.IsClerk(a) || len(r.Roles(a)) > 0 && numbering.QuestionOf(r.Store).IsOld()
}

// ErrDenied refuses somebody who neither leads the office nor, where that is enough, is its records clerk.
var ErrDenied = directory.Errorf("outgoing register", directory.Denied, "this is for the head or the records clerk")

// Set changes the settings. A fault of the input is a [dossier.Rule].
func (r *Register) Set(ctx context.Context, actor directory.Account, s Settings) error {
	if !r.Leads(actor) {
		return ErrDenied
	}
	odd := func(c rune) bool {
		return !unicode.IsLetter(c) && !unicode.IsDigit(c) && !strings.ContainsRune("-&.", c)
	}
	if strings.ContainsFunc(s.Office, odd) || utf8.RuneCountInString(s.Office) > MaxSign {
		return Refusal("outgoing.bad_sign")
	}
	if s.Office == r.shortName() {
		s.Office = ""
	}
	unlock, err := r.Lock(ctx)
	if err != nil {
		return err
	}
	defer unlock()
	return lifecycle.Put(ctx, r.Store, settings, "", s)
}

// GoOnFrom sets the last number that this year's series of a kind has given outside the register. A number below one
// that the register has given is refused with a [dossier.Rule].
func (r *Register) GoOnFrom(ctx context.Context, actor directory.Account, kind string, last uint32) error {
	return r.GoOnAsShown(ctx, actor, kind, last, nil)
}

// GoOnAsShown is [Register.GoOnFrom] for a page that has shown a [Standing.Safe]. It refuses if that has changed.
func (r *Register) GoOnAsShown(
	ctx context.Context, actor directory.Account, kind string, last uint32, shown *uint32,
) error {
	if !r.MaySetLast(actor) {
		return ErrDenied
	}
	if err := r.Clock.Ready(); err != nil {
		return err
	}
	unlock, err := r.Lock(ctx)
	if err != nil {
		return err
	}
	defer unlock()
	err = r.Store.Update(ctx, func(t *store.Tx) error {
		series := numbering.SeriesOn(r.Today(), kind)
		_, safe, err := book.Last(t, series)
		if err != nil {
			return err
		}
		if numbering.IsStale(last, safe, shown) {
			return Refusal("outgoing.stale")
		}
		return book.GoOnFrom(t, series, last, numbering.Paper, actor.Name, r.Now())
	})
	if errors.Is(err, numbering.ErrBehind) {
		return Refusal("outgoing.behind")
	}
	return err
}

// Open begins the register in data that never had one. Earlier lists what the office has numbered by hand this year:
// each series goes on behind the highest of those.
func (r *Register) Open(ctx context.Context, earlier func(*store.Tx) ([]Document, error)) error {
	var begun bool
	var typed []Document
	err := r.Store.View(func(t *store.Tx) (err error) {
		if begun, err = book.Begun(t); err == nil && !begun {
			typed, err = earlier(t)
		}
		return err
	})
	if err != nil || begun {
		return err
	}
	last, office := map[string]uint32{}, r.shortName()
	for _, d := range typed {
		p := PlaceOf(d.Number, d.Title, office)
		last[p.Kind] = max(last[p.Kind], p.Number)
	}
	return r.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		err := book.Begin(t, r.Now(), r.Directory.Predecessors(r.Code, r.Today()) > 0)
		for kind, n := range last {
			err = errors.Join(err, book.GoOnFrom(t, numbering.SeriesOn(r.Today(), kind), n, numbering.Elsewhere, "", r.Now()))
		}
		return err
	})
}
