package migrate

import (
	"cmp"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/integration/national"
	"motcua/node/integration/national/bridge"
)

// MaxList bounds the file of a list, in bytes.
const MaxList = 24 << 20

const (
	maxListed   = 60_000 // rows
	shownListed = 10     // dossiers that a report shows as they were read
)

// List is a file of dossiers that another system has exported.
type List struct {
	System, Name string
	File         []byte
	// Day is that of the export. Without it, the last day on which the list says that something happened is taken.
	Day directory.Date
	// Online is how a dossier was filed whose row does not say.
	Online bool
}

var listedStates = map[Status]national.State{
	processing: national.Processing, supplement: national.Supplement, approved: national.Done,
	rejected: national.Stopped, ended: national.Returned, stopped: national.Stopped, refused: national.Refused,
}

// listReader reads the rows of one list.
type listReader struct {
	Book
	mover  *Mover
	list   List
	titles titles
	places map[string]string // of the rows, by code
}

// ReadList returns what a list adds to the mirror, for [bridge.Lists.Take]. It writes nothing. A row with a mistake is
// left out with a warning. A report with errors is of a table that cannot be read, and comes with no dossier.
func (m *Mover) ReadList(list List, said *catalogue.Meanings) (Report, []bridge.Mirror, error) {
	if list.Day > m.Today() || m.HasClosed() {
		return Report{}, nil, directory.Errorf("read list", directory.Invalid,
			"the day of the export has not come, or this office has closed")
	}
	lr := listReader{
		Kind: OfList, Meanings: said, mover: m, list: list,
		titles: m.titles(), places: map[string]string{},
	}
	lr.ReadFor(m.Province())
	if err := lr.Read(list.Name, list.File); err != nil {
		return Report{}, nil, err
	}

	all := lr.readRows()
	if lr.tableErrors > 0 || lr.full() || len(lr.tables[string(OfList)]) == 0 {
		return lr.Report, nil, nil
	}
	for i, f := range lr.Findings {
		if f.Severity == catalogue.Error {
			left := i18n.Both("movein.row_left_out")
			lr.Findings[i].Severity = catalogue.Warning
			lr.Findings[i].Message = directory.Text{VI: f.Message.VI + "; " + left.VI, EN: f.Message.EN + "; " + left.EN}
		}
	}

	news, err := lr.compare(all)
	if err != nil {
		return lr.Report, nil, err
	}
	err = lr.nameOmitted(news)
	return lr.Report, news, err
}

// nameOmitted warns of each open dossier that the list lacks. Those that an earlier list lacked too come last.
func (lr *listReader) nameOmitted(news []bridge.Mirror) error {
	all, err := bridge.Lists{Env: lr.mover.Env}.Omitted(news)
	for _, earlier := range []bool{false, true} {
		for _, m := range all {
			if m.Omitted == earlier {
				spot{&lr.Report, lr.list.Name}.warn("", "movein.omitted", m.Code)
			}
		}
	}
	return err
}

// readRows returns the sound rows of this office, as of the day of the list.
func (lr *listReader) readRows() (all []bridge.Mirror) {
	damaged := map[string]bool{}
	for _, f := range lr.Findings {
		damaged[f.Place] = damaged[f.Place] || f.Severity == catalogue.Error
	}

	var last int64
	for _, r := range lr.mainRows() {
		if damaged[r.place] || !lr.isOurs(r) {
			continue
		}
		before := lr.failures
		m := lr.mirrorOf(r)
		if lr.failures == before {
			all = append(all, m)
			last = max(last, m.Accepted, m.Settled)
			lr.places[m.Code] = r.place
		}
	}

	asOf := max(lr.list.Day, directory.DateOf(time.UnixMilli(last))).Time().UnixMilli()
	for i := range all {
		all[i].Changed = asOf
		if all[i].State == national.Processing {
			all[i].Worked = asOf
		}
	}
	return all
}

func (lr *listReader) mirrorOf(r row) bridge.Mirror {
	now := lr.mover.Now()
	d := Dossier{Code: r.code("code"), Accepted: r.past("accepted", now), Due: r.moment("due")}
	d.checkDates(r)
	if isMidnight(d.Due) {
		d.Due = d.Due.AddDate(0, 0, 1).Add(-time.Second)
	}
	if _, ok := dossier.EarlierAlias(d.Code); !ok {
		r.fail("code", "movein.code", d.Code)
	} else if first := lr.places[d.Code]; first != "" {
		r.fail("code", "movein.twice", first)
	}

	code := cmp.Or(nationalCode(procedureCode(r.code("procedure"))), lr.titles.code(r.line("title")))
	m := bridge.Mirror{
		Code: d.Code, System: input.Short(lr.list.System), Listed: true, OnPaper: !lr.isOnline(r),
		Procedure: input.Short(code), Title: input.Short(r.line("title")), Applicant: input.Short(r.line("name")),
		Identity: input.Cut(directory.NormalIdentity(r.digits("identity", 12)), 20),
		Phone:    input.Cut(directory.NormalPhone(r.digits("phone", 10)), 20),
		Accepted: d.Accepted.UnixMilli(), Worked: d.Accepted.UnixMilli(), Due: d.Due.UnixMilli(),
	}
	if m.Title == "" {
		p, _ := lr.mover.Catalogue.Current(code, lr.mover.Today())
		m.Title = input.Short(p.Name.VI)
	}
	lr.readEnd(r, &m)
	return m
}

// readEnd sets the state, and when the dossier was settled. Without a status, the dates tell.
func (lr *listReader) readEnd(r row, m *bridge.Mirror) {
	column, byDates := "returned", processing
	if r.cells["settled"] != "" {
		column, byDates = "settled", approved
	}
	if r.cells["returned"] != "" {
		byDates = ended
	}

	status := cmp.Or(lr.readStatus(r), byDates)
	m.State = listedStates[status]
	if status == processing || status == supplement || status == refused {
		return
	}

	switch at := r.past(column, lr.mover.Now()); {
	case at.IsZero():
		r.warn("settled", "movein.not_counted")
	case directory.DateOf(at) < directory.DateOf(time.UnixMilli(m.Accepted)):
		r.fail(column, "movein.before_acceptance")
	default:
		m.Settled = max(at.UnixMilli(), m.Accepted)
	}
}

func (lr *listReader) isOnline(r row) bool {
	word := r.line("channel")
	switch compact(word) {
	case "":
		return lr.list.Online
	case "tructuyen", "online":
		return true
	case "tructiep", "buuchinh", "counter":
		return false
	}

	answer := lr.Meanings.Ask("channel", word)
	if answer == "" {
		r.fail("channel", "movein.unexplained", word)
	}
	return answer == "online"
}

// compare returns the dossiers that the mirror lacks or has otherwise, and reports the rest.
func (lr *listReader) compare(all []bridge.Mirror) (news []bridge.Mirror, _ error) {
	err := bridge.Lists{Env: lr.mover.Env}.Compare(all, func(m bridge.Mirror, c bridge.Comparison) {
		at := spot{&lr.Report, lr.places[m.Code]}
		if c.OpenHere != "" && m.Settled > 0 {
			at.warn("status", "movein.open_here", c.OpenHere)
		}

		switch {
		case c.Clash != "":
			at.warn("code", "movein.clash", c.Clash)
		case c.Older:
			at.warn("status", "movein.older")
		case c.Expired:
			at.warn("", "movein.expired")
		case c.Same:
			lr.Unchanged++
			news = append(news, m) // it is known as of a later day
		default:
			lr.Listed++
			news = append(news, m)
			if len(lr.Changes) < shownListed {
				what := directory.Text{VI: listedWords(i18n.VI, m), EN: listedWords(i18n.EN, m)}
				lr.Changes = append(lr.Changes, Change{m.Code, c.Added, what})
			}
		}
	})

	return news, err
}

func listedWords(l i18n.Lang, m bridge.Mirror) string {
	days := l.Date(time.UnixMilli(m.Accepted)) + " → " + l.Date(time.UnixMilli(m.Due))
	return joined(m.Applicant, cmp.Or(m.Title, m.Procedure), days, m.State.Words(l))
}
