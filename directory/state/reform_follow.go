package state

import (
	"cmp"
	"errors"
	"maps"
	"slices"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/reform"
	"motcua/directory/verdict"
)

const dutiesKey = "meta/reforms"

// Duties is what is left for [command.FollowReform] to do.
type Duties struct {
	// Offices are those whose staff may lack a role that a plan gives them, or have one that it does not give.
	Offices []directory.OfficeCode `cbor:"1,keyasint,omitempty"`
	// Day is the next on which addresses change; "" for none.
	Day directory.Date `cbor:"2,keyasint,omitempty"`
	// Closed are the offices that plans close. A change of roles there puts them among Offices.
	Closed []directory.OfficeCode `cbor:"3,keyasint,omitempty"`
}

// ReformDuties reads them.
func ReformDuties(r Reader) (Duties, error) {
	return getOrZero[Duties](r, dutiesKey)
}

// Due tells whether there is something to do on a day.
func (d Duties) Due(on directory.Date) bool {
	return len(d.Offices) > 0 || d.Day != "" && d.Day <= on
}

// noteGrants has the plans look at an account again whose roles have changed.
func (t reformTable) noteGrants(old, now directory.Account) error {
	if t.level < command.LevelReform || slices.EqualFunc(old.Grants, now.Grants, sameGrant) {
		return nil
	}
	d, err := ReformDuties(t)
	n := len(d.Offices)
	for _, code := range d.Closed {
		if old.Serves(code) || now.Serves(code) {
			d.Offices = union(d.Offices, []directory.OfficeCode{code})
		}
	}
	if err != nil || len(d.Offices) == n {
		return err
	}
	return put(t, dutiesKey, d)
}

// postedAtOnce bounds the accounts that one entry changes: the largest fit one transaction of the store.
const postedAtOnce = maxReformWrite / maxAccountRow

func (t reformTable) follow(s reformed) error {
	d, err := ReformDuties(t)
	if err != nil {
		return err
	}
	if d.Day != "" && d.Day <= t.today() {
		err = t.changeContacts(s, d.Day)
		d.Day = s.nextContacts()
		return errors.Join(err, put(t, dutiesKey, d))
	}
	p := poster{t, s.plans(), s.mapOn(t.today()), postedAtOnce}
	for err == nil && len(d.Offices) > 0 && p.room > 0 {
		if err = p.postStaff(d.Offices[0]); p.room > 0 {
			d.Offices = d.Offices[1:]
		}
	}
	return errors.Join(err, put(t, dutiesKey, d))
}

// poster gives staff the roles that the plans give them, until it has no room left.
type poster struct {
	reformTable
	plans []reform.Plan
	heirs reform.Map
	room  int
}

func (p *poster) postStaff(office directory.OfficeCode) error {
	staff, err := StaffOf(p, office)
	for _, a := range staff {
		if err == nil && p.room > 0 {
			err = p.post(a.ID)
		}
	}
	return err
}

// post changes one account. One that is refused, such as for too many roles, stays as it is and holds up nobody.
func (p *poster) post(id directory.AccountID) error {
	err := p.carry(id)
	if _, refused := errors.AsType[*verdict.Verdict](err); refused {
		return nil
	}
	return err
}

func (p *poster) carry(id directory.AccountID) error {
	s, key := p.accounts().sheet(directory.Actor{}), "carried/"+string(id)
	before, _, errBefore := get[[]reform.Carried](p, key)
	d, err := s.account(id)
	if err = cmp.Or(errBefore, err); err != nil {
		return err
	}
	grants, now := reform.Carry(d.now, before, p.plans, p.heirs)
	if len(before)+len(now) == 0 || sameBytes(before, now) {
		return nil
	}
	note := func(act directory.Act, all, but []directory.Grant, carried []reform.Carried) {
		some := slices.DeleteFunc(slices.Clone(all), func(g directory.Grant) bool { return reform.HasGrant(but, g) })
		if len(some) > 0 {
			o, _ := p.heirs.Find(carried[len(carried)-1].From.Office)
			s.note(d, directory.Change{Act: act, Grants: some, Reason: o.Acts[len(o.Acts)-1].Decision})
		}
	}
	note(directory.ActUngranted, d.now.Grants, grants, before)
	note(directory.ActGranted, grants, d.now.Grants, now)
	d.now.Grants = grants
	if _, err := s.finish(); err != nil {
		return err
	}
	p.room--
	return put(p, key, now)
}

// withoutClosed drops the grants at offices that a plan has closed, so that the successor's admin looks after the
// people who came from there.
func (t reformTable) withoutClosed(grants []directory.Grant, but directory.OfficeCode) ([]directory.Grant, error) {
	d, err := ReformDuties(t)
	left := slices.DeleteFunc(slices.Clone(grants), func(g directory.Grant) bool {
		if g.Office == but || g.OfProvince() || !slices.Contains(d.Closed, g.Office) {
			return false
		}
		o, _, errOffice := OfficeOf(t, g.Office)
		err = errors.Join(err, errOffice)
		return !o.Valid.Contains(t.today())
	})
	return left, err
}

// waitingContacts are the changes of a plan whose address or telephone is not entered yet.
func waitingContacts(rec reform.Record) []reform.Change {
	return slices.DeleteFunc(slices.Clone(rec.Plan.Offices), func(c reform.Change) bool {
		_, entered := rec.Replaced[c.Office]
		return entered || c.Contact == reform.Contact{} || !rec.Stands()
	})
}

func (s reformed) nextContacts() directory.Date {
	for _, p := range s.plans() {
		if len(waitingContacts(s.records[p.On])) > 0 {
			return p.On
		}
	}
	return ""
}

func (t reformTable) changeContacts(s reformed, on directory.Date) error {
	rec := s.records[on]
	if rec.Replaced == nil {
		rec.Replaced = map[directory.OfficeCode]reform.Contact{}
	}
	for _, c := range waitingContacts(rec) {
		o := s.chart.Offices[c.Office]
		rec.Replaced[c.Office] = reform.Contact{Address: o.Address, Phone: o.Phone}
		o.Address, o.Phone = cmp.Or(c.Contact.Address, o.Address), cmp.Or(c.Contact.Phone, o.Phone)
		s.chart.Offices[c.Office] = o
	}
	s.records[on] = rec
	_, err := t.public().writePublic(s.chart.rows(), nil)
	return errors.Join(err, put(t, reformKey(on), rec))
}

// restoreContacts puts back the contacts in which a mended plan differs, and returns those that stay replaced.
func (s reformed) restoreContacts(rec reform.Record, next reform.Plan) map[directory.OfficeCode]reform.Contact {
	kept := maps.Clone(rec.Replaced)
	for code, was := range rec.Replaced {
		if o := s.chart.Offices[code]; rec.Plan.Change(code).Contact != next.Change(code).Contact {
			o.Address, o.Phone = was.Address, was.Phone
			s.chart.Offices[code] = o
			delete(kept, code)
		}
	}
	return kept
}
