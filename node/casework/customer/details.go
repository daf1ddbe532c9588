package customer

import (
	"errors"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// maxSources bounds the accepted dossiers that are read for a person's details, and again the other submissions. So
// no number of a stranger's submissions hides what a counter has recorded.
const maxSources = 8

// source is what one dossier or submission says of a person.
type source struct {
	dossier.Applicant
	row     store.Row
	at      int64 // when it was handed in, Unix milliseconds
	online  bool
	checked bool // an officer had its bearer at the counter, and did not refuse it
}

func (s source) refused() bool { return ledger.RowSummary(&s.row).Phase == status.Refused }

// readSources reads what the first of some rows say of a person. A damaged one is passed over: the counter goes on.
func readSources(t *store.Tx, identity string, rows []store.Row) (out []source, _ error) {
	read := map[bool]int{}
	for _, r := range rows {
		if read[r.Code != ""]++; read[r.Code != ""] > maxSources {
			continue
		}
		s, err := ledger.HandedIn(t, r.Chain)
		if ledger.UnlessGone(err) != nil {
			return nil, err
		}
		if err != nil {
			continue
		}
		from := source{Applicant: s.Applicant, row: r, at: s.At, online: s.Intake == nil}
		if in := s.Intake; in != nil {
			from.checked = (in.Channel == dossier.InPerson || in.CardSeen) && !from.refused()
			if from.Identity != identity {
				from.Applicant = in.Filer
			}
		}
		from.Account = ""
		out = append(out, from)
	}
	return out, nil
}

// readDetails takes the details that a counter checked last, or else those that were declared last and not refused.
// It returns the dossier that they are from, if there is one.
func (p *Person) readDetails(t *store.Tx, identity string, rows []store.Row) ([]digest.Digest, error) {
	all, err := readSources(t, identity, rows)
	since, errSince := get[int64](t, askedSinceName)
	if err = errors.Join(err, ledger.UnlessDamaged(errSince)); err != nil {
		return nil, err
	}
	i := slices.IndexFunc(all, func(s source) bool { return s.checked })
	if i < 0 {
		if i = slices.IndexFunc(all, func(s source) bool { return !s.refused() }); i < 0 {
			return nil, nil
		}
		p.Declared, p.Offered = true, all[i].Applicant
	}
	if p.Applicant = all[i].Applicant; !p.Declared && (since == 0 || all[i].at < since) {
		p.doubtCopies(all, all[i].at)
	}
	return []digest.Digest{all[i].row.Chain}, nil
}

// doubtCopies only offers the details that a counter recorded at a time and that an earlier online submission has
// too, unless that was accepted. The counters of earlier releases filled those in, and one Enter stored them.
func (p *Person) doubtCopies(all []source, at int64) {
	doubt := func(recorded, offered *string, declared string) {
		if declared != "" && *recorded == declared {
			*recorded, *offered = "", declared
		}
	}
	for _, s := range all {
		if s.online && s.row.Code == "" && s.at <= at {
			doubt(&p.Phone, &p.Offered.Phone, s.Phone)
			doubt(&p.Email, &p.Offered.Email, s.Email)
			doubt(&p.Address, &p.Offered.Address, s.Address)
		}
	}
}

// askedSinceName names the time since which this office's counter fills in nothing that was only declared, Unix
// milliseconds.
const askedSinceName = "persons/asked-since"

// noteAskedSince sets that time in the commit of the first dossier that the counter receives so. That one was signed
// a moment before.
func noteAskedSince(t *store.Tx, now time.Time) error {
	since, err := get[int64](t, askedSinceName)
	if since != 0 || ledger.UnlessDamaged(err) != nil {
		return err
	}
	return put(t, askedSinceName, now.Add(-10*time.Second).UnixMilli())
}
