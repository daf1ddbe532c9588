package destruction

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/store"
	"motcua/node/store/retention"
)

// Group is the records of one year that are listed together: the dossiers of a class, or the entries of a book. Keys
// are append only.
type Group struct {
	Class string         `cbor:"1,keyasint" json:"class"`
	Book  retention.Book `cbor:"2,keyasint,omitempty" json:"book,omitempty"` // "" for dossiers
	Year  int            `cbor:"3,keyasint" json:"year"`                     // in which they ended
}

// Name is unique among the groups of a day.
func (g Group) Name() string {
	if g.Book != "" {
		return fmt.Sprintf("book-%s-%d", g.Book, g.Year)
	}
	return fmt.Sprintf("class-%s-%d", g.Class, g.Year)
}

func (g Group) compare(o Group) int {
	return cmp.Or(cmp.Compare(g.Book, o.Book), cmp.Compare(g.Class, o.Class), cmp.Compare(g.Year, o.Year))
}

// Due is a group whose term is over.
type Due struct {
	Group
	Free       int    `json:"free"` // can be listed
	Held       int    `json:"held"`
	Unarchived int    `json:"not_archived"`   // of the free dossiers, where their class asks for the archive
	List       string `json:"list,omitempty"` // the open list that has the group
}

// Stock is the closed dossiers of a class whose term is not over.
type Stock struct {
	Class    string         `json:"class"` // "" for those without one
	Dossiers int            `json:"dossiers"`
	Next     directory.Date `json:"next_end,omitempty"` // the earliest end of a term
}

// Survey is where an office's records stand.
type Survey struct {
	At    time.Time      `json:"as_of"`
	Due   []Due          `json:"due"`
	Stock []Stock        `json:"kept"`
	Held  map[Reason]int `json:"held"` // dossiers whose term is over, by their hold
}

// surveyCache keeps a survey for some minutes, for one reads all of an office's rows and books.
type surveyCache struct {
	reading sync.Mutex // held while a survey is made

	mu      sync.Mutex
	last    Survey
	edition uint64
	changes int
}

const surveyLife = 5 * time.Minute

func (c *surveyCache) forget() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.last, c.changes = Survey{}, c.changes+1
}

func (c *surveyCache) get(now time.Time, edition uint64, read func() (Survey, error)) (Survey, error) {
	c.reading.Lock()
	defer c.reading.Unlock()
	c.mu.Lock()
	last, changes, same := c.last, c.changes, c.edition == edition
	c.mu.Unlock()
	if same && now.Sub(last.At).Abs() < surveyLife {
		return last, nil
	}
	v, err := read()
	c.mu.Lock()
	defer c.mu.Unlock()
	if err == nil && changes == c.changes {
		c.last, c.edition = v, edition
	}
	return v, err
}

// Survey counts what is due, held and kept. The caller must not change it.
func (s *Service) Survey(ctx context.Context, a directory.Account) (Survey, error) {
	if err := require(s.MayKeep(a)); err != nil {
		return Survey{}, err
	}
	return s.surveys.get(s.Now(), s.Directory.Number(), func() (Survey, error) {
		c, err := s.count(ctx, nil)
		return c.survey(s.Now()), err
	})
}

// counting is a survey under way.
type counting struct {
	*judge
	due   map[Group]*Due
	stock map[string]Stock
	held  map[Reason]int
	// items are the free dossiers of the groups that are about to be listed.
	items map[Group][]Item
}

// count reads all records. It gathers the dossiers of the groups with some names.
func (s *Service) count(ctx context.Context, names []string) (*counting, error) {
	c := &counting{due: map[Group]*Due{}, stock: map[string]Stock{}, held: map[Reason]int{}, items: map[Group][]Item{}}
	return c, s.Store.View(func(t *store.Tx) (err error) {
		if c.judge, err = s.judge(t); err != nil {
			return err
		}
		if err := s.countDossiers(ctx, t, c, names); err != nil {
			return err
		}
		for _, book := range retention.Books() {
			walks, err := s.walks(t, book)
			if err != nil {
				return err
			}
			if err := c.countBook(ctx, t, book, walks); err != nil {
				return fmt.Errorf("book %s: %w", book, err)
			}
		}
		open, err := openLists(t)
		for g, due := range c.due {
			has := func(p Part) bool { return p.Name() == g.Name() }
			if i := slices.IndexFunc(open, func(l List) bool { return slices.ContainsFunc(l.Parts, has) }); i >= 0 {
				due.List = open[i].Number
			}
		}
		return err
	})
}

func (c *counting) groups() []Group {
	return sorting.SortedFunc(slices.Collect(maps.Keys(c.due)), Group.compare)
}

func (c *counting) dueOf(g Group) *Due {
	if c.due[g] == nil {
		c.due[g] = &Due{Group: g}
	}
	return c.due[g]
}

func (s *Service) countDossiers(ctx context.Context, t *store.Tx, c *counting, names []string) error {
	const atOnce = 1000
	for from := store.Cursor(""); ctx.Err() == nil; {
		rows, next, err := t.Rows().List(store.List{Names: []string{store.ListAll}}, from, atOnce)
		for i := 0; err == nil && i < len(rows); i++ {
			if s.Ledger.AnswersFor(rows[i]) {
				err = s.countDossier(t, c, rows[i], names)
			}
		}
		if from = next; err != nil || next == "" {
			return err
		}
	}
	return ctx.Err()
}

func (s *Service) countDossier(t *store.Tx, c *counting, r store.Row, names []string) error {
	term := c.schedule.Dossier(r)
	if term.Ended == "" {
		return nil
	}
	if !term.Over(c.today) {
		kept := c.stock[term.Class.ID]
		c.stock[term.Class.ID] = Stock{term.Class.ID, kept.Dossiers + 1, min(cmp.Or(kept.Next, term.Until), term.Until)}
		return nil
	}
	g := Group{Class: term.Class.ID, Year: yearOf(r.Updated)}
	due := c.dueOf(g)
	if hold, err := c.hold(t, r); hold != "" {
		due.Held++
		c.held[hold]++
		return err
	}
	due.Free++
	if slices.Contains(names, g.Name()) {
		c.items[g] = append(c.items[g], itemOf(r))
	}
	missing, err := s.unarchived(t, term.Class, r.Chain)
	if missing {
		due.Unarchived++
	}
	return err
}

// unarchived tells whether a dossier's class asks for the archive, and the dossier was not handed to it.
func (s *Service) unarchived(t *store.Tx, class retention.Class, chain digest.Digest) (bool, error) {
	if !class.Archive {
		return false, nil
	}
	archived, err := s.Archived(t, chain)
	return !archived, err
}

func (c *counting) countBook(ctx context.Context, t *store.Tx, book retention.Book, walks []bookWalk) (err error) {
	class, held := c.schedule.OfBook(book), map[digest.Digest]bool{}
	if class.Until(c.today) == "" {
		return nil
	}
	last := c.today.Time().Year()
	for !c.schedule.Year(book, last).Over(c.today) {
		last--
	}
	var walk bookWalk
	meet := func(_ string, a store.Aged) bool {
		if a.At == 0 || yearOf(a.At) > last {
			return ctx.Err() == nil
		}
		var keeps bool
		keeps, err = c.keeps(t, a, walk.from, held)
		if due := c.dueOf(Group{class.ID, book, yearOf(a.At)}); keeps {
			due.Held++
		} else {
			due.Free++
		}
		return err == nil
	}
	for _, walk = range walks {
		errWalk := walk.each(t, "", meet)
		if fault := cmp.Or(errWalk, err, ctx.Err()); fault != nil {
			return fault
		}
	}
	return nil
}

func (c *counting) survey(now time.Time) Survey {
	v := Survey{At: now, Due: []Due{}, Stock: []Stock{}, Held: c.held}
	for _, g := range c.groups() {
		v.Due = append(v.Due, *c.due[g])
	}
	for _, class := range sorting.Keys(c.stock) {
		v.Stock = append(v.Stock, c.stock[class])
	}
	return v
}

// Fate is how long one dossier is kept, and what may keep it longer. An open dossier has only its class.
type Fate struct {
	retention.Term
	Hold  Reason // "" for none
	Order Order  // that holds it
	List  List   // the open list that has it; zero for none
}

// FateOf tells staff the fate of a dossier that this office answers for; it is false for any other. The caller has
// checked that the reader may see the dossier.
func (s *Service) FateOf(chain digest.Digest) (f Fate, ok bool, err error) {
	err = s.Store.View(func(t *store.Tx) error {
		r, err := t.Rows().Get(chain)
		if ok = err == nil && s.Ledger.AnswersFor(r); !ok {
			return nil
		}
		if f.Term = s.schedule().Dossier(r); f.Ended == "" {
			return nil
		}
		j, err := s.judge(t)
		if err != nil {
			return err
		}
		if f.Hold, err = j.hold(t, r); err != nil {
			return err
		}
		if f.Order, _, err = s.firstHolding(t, j.orders, r); err == nil && f.Over(j.today) {
			f.List, err = listWith(t, r)
		}
		return err
	})
	return f, ok, err
}
