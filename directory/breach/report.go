// Package breach is the report after a data breach: which persons an account, a program's key or a node's machine
// could see in a period, and how to reach them. It is pure.
//
// A node makes a report from its store, and a server of the directory from its tables ([FromTables]). Neither knows
// everything, so a report says what its maker cannot know, and where else to ask. [Merge] joins several.
package breach

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
)

// Query says whose access is in question, and on which days. It has one of Account, Key and Machine.
type Query struct {
	Account string               `json:"account,omitempty"` // a login or an id
	Key     string               `json:"key,omitempty"`     // the id of a program's key
	Machine directory.OfficeCode `json:"machine,omitempty"`
	From    directory.Date       `json:"from"`
	To      directory.Date       `json:"to"` // the last day
	// AnyField counts all dossiers of the office for a member of staff, whatever their roles are today.
	AnyField bool `json:"any_field,omitempty"`
	// By is who asks, by their own word. It is recorded.
	By string `json:"by"`
}

// Validate checks the form.
func (q Query) Validate() error {
	named := slices.DeleteFunc([]string{q.Account, q.Key, string(q.Machine)}, func(s string) bool { return s == "" })
	switch {
	case len(named) != 1 || len(named[0]) > directory.MaxAccountName:
		return errors.New("name one account, key or machine")
	case q.From.Validate() != nil || q.To.Validate() != nil || q.From == "" || q.To < q.From:
		return errors.New("the period needs a first day, and a last day that is not before it")
	case q.By == "" || len(q.By) > directory.MaxAccountName:
		return fmt.Errorf("say who asks, in at most %d bytes", directory.MaxAccountName)
	}
	return nil
}

// Overlaps tells whether a period has a day of the query. Its ends may be open.
func (q Query) Overlaps(p directory.Period) bool {
	return p.From <= q.To && (p.To == "" || p.To >= q.From)
}

// Report is the answer. Its JSON members are promised to programs.
type Report struct {
	Query Query `json:"query"`
	// Subject is the same on every machine: "account ID", "key ID" or "machine OFFICE". About says who that is.
	Subject string   `json:"subject"`
	About   string   `json:"about"`
	Sources []Source `json:"sources"`
	// Persons has first those who were looked at.
	Persons []Person `json:"persons"`
	// Unnamed are records whose person the sources do not know.
	Unnamed []Item `json:"unnamed"`
	// Elsewhere are offices that may know of more. Unknown is what no source can know.
	Elsewhere []directory.OfficeCode `json:"ask_also"`
	Unknown   []string               `json:"cannot_know"`
}

// Source is a machine that has made a report.
type Source struct {
	Name     string    `json:"name"` // the code of an office, or the name of a server
	At       time.Time `json:"at"`
	Recorded string    `json:"recorded"` // where the run is recorded
}

// Run is the record of one inquiry.
type Run struct {
	At      time.Time `json:"at"`
	Query   Query     `json:"query"`
	Subject string    `json:"subject"`
	Persons int       `json:"persons"`
}

// Contact is how a person is reached.
type Contact struct {
	Name    string `json:"name"`
	Phone   string `json:"phone,omitempty"`
	Email   string `json:"email,omitempty"`
	Address string `json:"address,omitempty"`
	// Via is whose Phone and Email these are, where the person has given none: who filed for them.
	Via string `json:"via,omitempty"`
}

// Reachable tells whether there is any way to tell the person.
func (c Contact) Reachable() bool { return c.Phone+c.Email+c.Address != "" }

// Person is somebody whose data could be seen.
type Person struct {
	ID string `json:"id"` // the same on every machine
	Contact
	LastFour string `json:"identity_ends,omitempty"`
	Seen     bool   `json:"looked_at"` // one of the Items was
	Items    []Item `json:"items"`
}

// Kind is the kind of an [Item].
type Kind string

// The kinds. The tables of a node declare further ones.
const (
	Dossier   Kind = "dossier"
	Account   Kind = "account"
	Draft     Kind = "draft"
	Complaint Kind = "complaint"
	Entry     Kind = "certification"
	Mandate   Kind = "mandate"
	Request   Kind = "request"  // for a person's own data, at a desk
	Resident  Kind = "resident" // a row in the list of residents; its code is the day of the list
)

// Item is one record of a person.
type Item struct {
	Kind Kind   `json:"kind"`
	Code string `json:"code,omitempty"`
	Why  string `json:"why"` // it could be seen
	// Looks are the recorded looks in the period. First and Last are their times.
	Looks    int       `json:"looks,omitempty"`
	First    time.Time `json:"first,omitzero"`
	Last     time.Time `json:"last,omitzero"`
	Purposes []string  `json:"purposes,omitempty"`
}

// AddLook counts a look.
func (x *Item) AddLook(at time.Time, purpose string) {
	at = at.In(directory.Zone).Truncate(time.Second)
	x.add(Item{Looks: 1, First: at, Last: at, Purposes: []string{purpose}})
	x.Looks++
}

// add takes the times and purposes of another's looks.
func (x *Item) add(y Item) {
	if y.Looks > 0 && (x.Looks == 0 || y.First.Before(x.First)) {
		x.First = y.First
	}
	if y.Last.After(x.Last) {
		x.Last = y.Last
	}
	x.Purposes = slices.Compact(slices.Sorted(slices.Values(slices.Concat(x.Purposes, y.Purposes))))
}

// Builder makes a report in which each person stands once. The zero Builder is ready.
type Builder struct {
	Report
	places map[string]int // in Persons, by their ids
}

// Add notes a record of a person. Of their contacts, those that are added first count.
func (b *Builder) Add(identity string, c Contact, x Item) {
	key := identity + "\n" + normalize.Name(c.Name)
	if identity == "" {
		key += "\n" + c.Phone + "\n" + c.Email
	}
	id := digest.Of([]byte("motcua breach v1\n" + key)).String()[:20]
	b.add(Person{ID: id, Contact: c, LastFour: identity[max(0, len(identity)-4):], Items: []Item{x}})
}

// AddAccount is Add for the owner of an account.
func (b *Builder) AddAccount(a directory.Account, x Item) {
	b.Add(a.Identity, Contact{Name: a.Name, Phone: a.Phone, Email: a.Email, Address: a.Address}, x)
}

func (b *Builder) add(p Person) {
	i, known := b.places[p.ID]
	if !known {
		if b.places == nil {
			b.places = map[string]int{}
		}
		i, b.places[p.ID] = len(b.Persons), len(b.Persons)
		b.Persons = append(b.Persons, Person{ID: p.ID, Contact: p.Contact, LastFour: p.LastFour})
	}
	to := &b.Persons[i]
	if own := p.Via == "" && p.Phone+p.Email != ""; to.Phone+to.Email == "" || to.Via != "" && own {
		to.Phone, to.Email, to.Via = p.Phone, p.Email, p.Via
	} else if to.Via == p.Via {
		to.Phone, to.Email = cmp.Or(to.Phone, p.Phone), cmp.Or(to.Email, p.Email)
	}
	to.Address = cmp.Or(to.Address, p.Address)
	for _, x := range p.Items {
		to.Seen = to.Seen || x.Looks > 0
		j := slices.IndexFunc(to.Items, func(y Item) bool { return y.Kind == x.Kind && y.Code == x.Code })
		if j < 0 {
			to.Items = append(to.Items, x)
			continue
		}
		to.Items[j].add(x)
		to.Items[j].Looks = max(to.Items[j].Looks, x.Looks) // looks travel, so two offices may have the same
	}
}

// Done returns the report in its order.
func (b *Builder) Done() Report {
	r, named := b.Report, map[string]bool{}
	for _, p := range r.Persons {
		for _, x := range p.Items {
			named[x.Code] = true
		}
	}
	r.Unnamed = slices.DeleteFunc(append([]Item{}, r.Unnamed...), func(x Item) (repeated bool) {
		repeated, named[x.Code] = named[x.Code], true
		return repeated
	})
	r.Persons = append([]Person{}, r.Persons...)
	normalize.SortPeople(r.Persons, func(p Person) string { return p.Name })
	slices.SortStableFunc(r.Persons, func(a, b Person) int { return rank(a) - rank(b) })
	slices.Sort(r.Elsewhere)
	r.Elsewhere = slices.DeleteFunc(append([]directory.OfficeCode{}, slices.Compact(r.Elsewhere)...),
		func(o directory.OfficeCode) bool {
			return o == "" || slices.ContainsFunc(r.Sources, func(s Source) bool { return s.Name == string(o) })
		})
	return r
}

func rank(p Person) int {
	if p.Seen {
		return 0
	}
	return 1
}

// CannotKnow notes limits of the report, each once.
func (b *Builder) CannotKnow(sentences ...string) {
	for _, s := range sentences {
		if !slices.Contains(b.Unknown, s) {
			b.Unknown = append(b.Unknown, s)
		}
	}
}

// ErrOtherInquiry says that two reports are not about the same subject and days.
var ErrOtherInquiry = errors.New("the report is of another inquiry")

// Merge joins the reports that several machines have made for one inquiry.
func Merge(first Report, others ...Report) (Report, error) {
	b := Builder{Query: first.Query, Subject: first.Subject, About: first.About}
	for _, r := range append([]Report{first}, others...) {
		if r.Subject != first.Subject || r.Query.From != first.Query.From || r.Query.To != first.Query.To {
			return Report{}, fmt.Errorf("%w: %s from %s to %s", ErrOtherInquiry,
				cmp.Or(strings.TrimSpace(r.Subject), "nothing"), r.Query.From, r.Query.To)
		}
		for _, p := range r.Persons {
			b.add(p)
		}
		b.Sources, b.Unnamed = append(b.Sources, r.Sources...), append(b.Unnamed, r.Unnamed...)
		b.Elsewhere = append(b.Elsewhere, r.Elsewhere...)
		b.CannotKnow(r.Unknown...)
	}
	return b.Done(), nil
}
