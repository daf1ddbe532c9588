package env

import (
	"errors"
	"fmt"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier/deadline"
	"motcua/node/dossier/overview"
	"motcua/replication"
)

// Directory is the local, verified copy of the offices and their keys. It answers from memory.
type Directory interface {
	// Number is that of the edition, 0 for none yet.
	Number() uint64
	Office(directory.OfficeCode) (directory.Office, bool)
	// Offices lists those that are open on a day.
	Offices(on directory.Date) []directory.Office
	// Resolve returns the peer of a name, replication.ErrUnknown if there is none.
	Resolve(replication.Name) (replication.Peer, error)
	// Predecessors counts the machines an office had before the present one, on the day that one was enrolled; else 0.
	Predecessors(office directory.OfficeCode, on directory.Date) int
	// Signer returns whose signing key this is or was, by its ID.
	Signer(key digest.Digest) (replication.Peer, bool)
}

// Catalogue is the local, verified copy of the procedures and the calendar. It answers from memory.
type Catalogue interface {
	// Procedure returns a version of a procedure; Current the one valid on a date.
	Procedure(code string, version uint32) (directory.Procedure, bool)
	Current(code string, on directory.Date) (directory.Procedure, bool)
	Fields(directory.Date) []directory.Field
	// Calendar is false before the first was published.
	Calendar() (directory.Calendar, bool)
	// Annex is false where the province has published none of that name: the built-in one holds then.
	Annex(name string, on directory.Date) (directory.Annex, bool)
}

// Ref names an office as it is named on a date.
func (pr *Env) Ref(code string, on directory.Date) overview.Ref {
	r := overview.Ref{Code: directory.OfficeCode(code), Name: directory.Text{VI: code}}
	if f, ok := pr.Directory.Office(r.Code); ok {
		r.Name = f.NameOn(on)
	}
	return r
}

// HasClosed tells whether the last day of this office is over.
func (pr *Env) HasClosed() bool { return pr.IsClosed(pr.Code) }

// IsClosed tells whether the last day of an office is over; false for one that the directory does not know.
func (pr *Env) IsClosed(code directory.OfficeCode) bool {
	f, ok := pr.Directory.Office(code)
	return ok && f.Valid.To != "" && pr.Today() > f.Valid.To
}

// KeyOf returns the signing key that an office had. What was signed after the key was revoked is refused.
func (pr *Env) KeyOf(office string, at int64, signer digest.Digest) (*signed.PublicKey, error) {
	if own := pr.Key().Public(); office == string(pr.Code) && signer == own.ID() {
		return own, nil
	}
	p, ok := pr.Directory.Signer(signer)
	if !ok || p.Keys == nil {
		return nil, fmt.Errorf("key %s is not in edition %d: %w",
			signer.Short(), pr.Directory.Number(), replication.ErrUnknown)
	}
	if string(p.Name) != office {
		return nil, fmt.Errorf("key %s is %s's, not %s's: %w", signer.Short(), p.Name, office, signed.ErrSignature)
	}
	if !p.Trusted(time.UnixMilli(at)) {
		return nil, fmt.Errorf("%s: %w", office, errRevoked)
	}
	return p.Keys.Sign, nil
}

var errRevoked = errors.New("its key was revoked before it signed this")

// Days returns the calendar in force.
func (pr *Env) Days() (*deadline.Calendar, error) {
	edition := pr.Directory.Number() // a restored directory can give a calendar's version twice
	pub, ok := pr.Catalogue.Calendar()
	if !ok {
		return nil, directory.Errorf("due date", directory.NotFound,
			"no calendar in edition %d: connect this node to the directory, or read a newer edition from a USB drive",
			edition)
	}
	pr.mu.Lock()
	defer pr.mu.Unlock()
	if pr.calendar != nil && pr.calendar.Version() == pub.Version && pr.edition == edition {
		return pr.calendar, nil
	}
	c, err := deadline.New(pub)
	if err != nil {
		return nil, fmt.Errorf("due date: %w; have the directory publish a calendar", err)
	}
	pr.calendar, pr.edition = c, edition
	return c, nil
}

// Due computes a due date and its explanation.
func (pr *Env) Due(received time.Time, l directory.Limit) (time.Time, deadline.Explanation, error) {
	c, err := pr.Days()
	if err != nil {
		return time.Time{}, deadline.Explanation{}, err
	}
	return c.Due(received, l)
}
