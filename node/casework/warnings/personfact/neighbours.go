package personfact

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/dossier/warning"
	"motcua/node/store"
	"motcua/replication"
)

// NotHeard warns that other offices may have decided what this one does not know yet. Its fact names them.
const NotHeard warning.Kind = "not_heard"

const (
	// The comparisons in the background reach every office within heardLately. That counts while the office is
	// online, and so announces its decisions.
	heardLately = time.Hour
	// Otherwise a check asks the office, for askTime at most, and not again for askEvery.
	askTime  = time.Second
	askEvery = time.Minute

	maxNamed   = 3    // offices in a warning
	maxSecrets = 4096 // in memory
)

// secretsOf returns those of a person's name with their own number, and with that of each relative.
func (x *Finder) secretsOf(p person) (all []secret) {
	if p.secret != (secret{}) {
		return []secret{p.secret}
	}

	for _, mark := range p.sharedMarks() {
		s, known := x.secrets.Get(mark)
		if !known {
			s = secretOf(mark)
			x.secrets.Add(mark, s)
		}
		all = append(all, s)
	}
	return all
}

// standing returns the pointers that a table has under a prefix and that have not ended, by their names.
func (x *Finder) standing(in store.Book[bool], prefix string) (map[string]pointer, error) {
	all := map[string]pointer{}
	return all, x.shared.Store.View(func(t *store.Tx) error {
		return in.Each(t, prefix, "", func(row string, _ bool) (bool, error) {
			name := row[len(prefix):]
			p, _, err := index.Pointers().Get(t, name)
			if err != nil {
				return false, err
			}

			end, err := x.shared.EndOf(t, name, p.Head)
			if end.At == 0 {
				all[name] = p
			}
			return true, err
		})
	})
}

// elsewhere lists what other offices have decided about a person. A spouse whom only a secret stands for is not found
// in this office's own index, so there its pointers count too.
func (x *Finder) elsewhere(p person) (all []fact, _ error) {
	for _, s := range x.secretsOf(p) {
		tag := s.tag()
		found, err := x.standing(tagged, string(tag[:]))
		if err != nil {
			return nil, fmt.Errorf("read the index of persons: %w", err)
		}

		for _, at := range found {
			if said, ok := s.open(at); ok && (at.Office != x.shared.Code || p.secret == s) {
				all = append(all, x.factsIn(said, at.Office, p)...)
			}
		}
	}
	return all, nil
}

func (x *Finder) factsIn(said statement, by directory.OfficeCode, of person) (all []fact) {
	office := x.shared.Ref(string(by), x.shared.Today())
	procedure, _ := x.shared.Catalogue.Procedure(said.Procedure, said.Version)
	if procedure.Name.VI == "" { // this office does not have that version
		procedure.Name = directory.Text{VI: said.Procedure}
	}

	for _, f := range said.Facts {
		next := fact{person: of, other: person{secret: f.Spouse}, since: f.Since, standing: entered, at: said.At}
		next.dossier = warning.Dossier{Procedure: procedure.Name, Code: said.Code, Day: said.Day, Office: office.Name}
		next.Fact = f.Fact
		next.isDated = f.Dated
		if said.Granted {
			next.standing = granted
		}
		all = append(all, next)
	}
	return all
}

// neighbours are the other offices that decide with a node.
func (x *Finder) neighbours() []directory.OfficeCode {
	return slices.DeleteFunc(x.shared.Offices(), func(office directory.OfficeCode) bool {
		return office == x.shared.Code || x.shared.Routes.IsGone(string(office))
	})
}

func (x *Finder) isHeard(office directory.OfficeCode) bool {
	age := x.shared.Now().Sub(x.shared.LastHeard(office)).Abs()
	return age <= askEvery || age <= heardLately && (x.isUp == nil || x.isUp(replication.Name(office)))
}

// hear asks the offices whose decisions may be missing, and warns of those that do not answer.
func (x *Finder) hear(ctx context.Context) warning.List {
	missing := slices.DeleteFunc(x.neighbours(), x.isHeard)
	if len(missing) == 0 {
		return nil
	}

	x.asking.Lock() // a check that comes meanwhile waits for the answers
	if now := x.shared.Now(); now.Sub(x.asked).Abs() > askEvery {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), askTime)
		x.shared.Ask(ctx, missing)
		cancel()
		x.asked = now
	}
	x.asking.Unlock()

	var names []string
	for _, office := range slices.DeleteFunc(missing, x.isHeard) {
		if len(names) == maxNamed {
			names = append(names, "…")
			break
		}
		names = append(names, x.shared.Ref(string(office), x.shared.Today()).Name.VI)
	}
	if names == nil {
		return nil
	}
	return warning.List{warning.New(NotHeard, strings.Join(names, ", "))}
}
