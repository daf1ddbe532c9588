package api

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"
	"unicode"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/account/apikey"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// state is where a dossier stands. It holds no personal data.
type state struct {
	ID   digest.Digest `json:"id" doc:"The id of its chain. It never changes."`
	Root digest.Digest `json:"root,omitzero" doc:"Of work that another office asked for: the id of the whole dossier."`
	Code string        `json:"code" doc:"The dossier code; before the acceptance, the submission code."`

	Procedure string `json:"procedure"`
	Version   uint32 `json:"procedure_version"`
	Field     string `json:"field"`
	Office    string `json:"office" doc:"The office that answers to the applicant."`
	Holder    string `json:"holder" doc:"The office that works on it, or did last. Empty while an outside body has it."`
	// HolderName is how the letter was addressed.
	HolderName string `json:"holder_name,omitempty" doc:"Who has it on paper: an outside body, or an office without a node."`

	Status  dossier.Status `json:"status" doc:"Such as submitted, accepted, processing, waiting, done, returned."`
	Phase   status.Phase   `json:"phase" doc:"The status, told more exactly: also unsigned, on_its_way, void and others."`
	Turn    status.Turn    `json:"turn,omitempty" doc:"Who acts next: applicant, desk, officer, signatory or other."`
	List    string         `json:"list,omitempty" doc:"The list of this office's desk that it stands in."`
	Step    string         `json:"step,omitempty" doc:"The id of the step at hand."`
	Due     time.Time      `json:"due,omitzero" doc:"Left out while its clock has not started, or stands."`
	Updated time.Time      `json:"updated"`
	// Certification qualifies the status "returned".
	Certification string      `json:"certification,omitempty" doc:"Once returned: unsigned, signed, void or unknown."`
	Post          status.Post `json:"post,omitempty" doc:"Posted, and not delivered: sent, came_back, lost or recalled."`
	Unsigned      bool        `json:"unsigned,omitempty" doc:"A result waits to be signed by hand."`

	ChangedTo string `json:"changed_to,omitempty" doc:"Its code under the right procedure. Count only that dossier."`
	GoesOn    string `json:"goes_on,omitempty" doc:"Stopped only here: the system and code under which it goes on."`

	Warnings []warning `json:"warnings,omitempty" doc:"What speaks against a dossier that is read, or an action that is done."`
}

type warning struct {
	Code   string `json:"code" doc:"Such as died, objection, missing_document, two_names or answer_after_due."`
	Detail string `json:"detail"`
}

func (s *service) stateOf(r store.Row) state {
	p, _ := s.office.Catalogue.Procedure(r.Procedure, r.ProcVersion)
	line := s.office.Lists.Line(r)
	summary := line.Summary.At(s.office.Now())
	out := state{
		ID: r.Chain, Root: r.Parent, Code: line.Code, Procedure: r.Procedure, Version: r.ProcVersion, Field: p.Field,
		Office: r.Root, Holder: summary.Holder.Office, HolderName: summary.Holder.Body,
		Status: summary.Code, Phase: summary.Phase, Turn: summary.Turn,
		List: r.Bucket, Step: r.Step, Updated: local(line.Updated),
		Certification: string(line.Certification), Unsigned: summary.Unsigned, Post: summary.Post,
		ChangedTo: summary.ChangedTo(), GoesOn: summary.Next.Note,
	}
	if out.List == "unsigned" { // it only counts among the open dossiers, and the desk shows no such list
		out.List = ""
	}

	if summary.Phase.Ended() {
		out.Holder = r.Holder
	}
	if summary.Due > 0 && !summary.Phase.Asked() { // else that is the last day for the reply
		out.Due = local(summary.DueTime())
	}
	return out
}

// local gives a time the zone of the province, whatever that of the machine is.
func local(t time.Time) time.Time { return t.In(directory.Zone) }

// paging is the part of an input that chooses a page.
type paging struct {
	Cursor string `query:"cursor" max:"200" doc:"The next_cursor of the page before. Keep the other parameters."`
	Limit  int    `query:"limit" min:"1" max:"200" doc:"50 by default."`
}

var errCursor = faultAt("cursor", "is not a next_cursor of this list; begin again without it")

// pageOf cuts out the page that q asks for. A cursor names the last item of the page before; next is "" at the end.
func pageOf[T any](all []T, q paging, name func(T) string) (page []T, next string, _ error) {
	from := 1 + slices.IndexFunc(all, func(item T) bool { return name(item) == q.Cursor })
	if from == 0 && q.Cursor != "" {
		return nil, "", errCursor
	}

	to := min(len(all), from+cmp.Or(q.Limit, 50))
	if to < len(all) {
		next = name(all[to-1])
	}
	return all[from:to], next, nil
}

type dossierQuery struct {
	Search     string `query:"q" max:"200" doc:"A code, personal number, phone or name. It takes no other filter."`
	List       string `query:"list" enum:"new,arrived,work,asked,wait,return" doc:"A list of the desk."`
	Procedure  string `query:"procedure" max:"64" doc:"The code of a procedure."`
	Overdue    bool   `query:"overdue"`
	Actionable bool   `query:"actionable" doc:"With list: leave out what waits for a role that the key has not."`

	From directory.Date `query:"received_from" format:"date" doc:"Received on this day or later, in Viet Nam's time."`
	To   directory.Date `query:"received_to" format:"date" doc:"Received on this day or earlier."`
	paging
}

type dossierPage struct {
	Items []dossierLine `json:"items"`
	Next  string        `json:"next_cursor,omitempty" doc:"Left out on the last page."`
	Total int           `json:"total" doc:"Of all pages. Without list, it may count some that the key does not get."`
	More  bool          `json:"total_is_more,omitempty" doc:"A search has found too many to count."`
}

type dossierLine struct {
	state
	Applicant string `json:"applicant_name,omitempty" doc:"For a key that sees names."`
	Overdue   bool   `json:"overdue"`
}

// check refuses filters that would be ignored, and a search by data that the key does not see.
func (q dossierQuery) check(c *call) error {
	_, isCode := dossier.NormalCode(q.Search)
	switch {
	case q.Search != "" && (q.List != "" || q.Procedure != "" || q.Overdue || q.From != "" || q.To != ""):
		return faultAt("q", "takes no other filter")
	case q.To != "" && q.To < q.From:
		return faultAt("received_to", "is before received_from")
	case q.Actionable && q.List == "":
		return faultAt("actionable", "needs the parameter list")
	case q.Search == "" || isCode:
		return nil
	case strings.ContainsFunc(q.Search, unicode.IsNumber):
		return c.require(apikey.PersonalAll)
	}
	return c.require(apikey.PersonalName)
}

// require refuses a key that does not see a degree of personal data.
func (c *call) require(p apikey.Personal) error {
	if c.key.Sees(p) {
		return nil
	}
	return refuse(http.StatusForbidden, "personal_data",
		"this takes a key whose personal data is %q, and that of this key is %q", p, c.key.Personal)
}

func (s *service) listDossiers(c *call, q dossierQuery) (dossierPage, error) {
	q.Search, q.Procedure = input.Line(q.Search), input.Code(q.Procedure)
	if err := q.check(c); err != nil {
		return dossierPage{}, err
	}
	s.logSearch(c, q.Search)
	found, err := s.ofPerson(c, q)
	recorded := found.Total > 0
	if err == nil && !recorded {
		found, err = s.office.Lists.List(c.ctx, s.actor(c), query.Filter{
			Bucket: ledger.Bucket(q.List), Search: q.Search, Procedure: q.Procedure, Overdue: q.Overdue,
			All: !q.Actionable, From: store.Cursor(q.Cursor), N: q.Limit,
			Received: directory.Period{From: q.From, To: q.To},
		})
	}
	if q.Cursor != "" && errors.Is(err, store.ErrNotFound) {
		err = errCursor
	}
	if err != nil {
		return dossierPage{}, err
	}
	out := dossierPage{Items: []dossierLine{}, Next: string(found.Next), Total: found.Total, More: found.Over}
	var named []digest.Digest
	for _, l := range found.Lines {
		if s.requirePart(l.Row) != nil {
			out.Total--
			continue
		}
		out.Items = append(out.Items, dossierLine{s.stateOf(l.Row), c.name(l.Applicant), l.Overdue})
		if !recorded {
			named = append(named, l.Chain)
		}
	}
	s.addWaiting(c, q, &out)
	return out, s.recordList(c, named)
}

// recordList enters a key that sees names in "who looked" of the dossiers of a list.
func (s *service) recordList(c *call, chains []digest.Digest) error {
	if !c.key.Sees(apikey.PersonalName) {
		return nil
	}
	o := s.office
	return o.Looks.RecordList(c.ctx, s.reader(c), o.Looks.AtDesk(ledger.LookList), chains)
}

// dossierPath is the part of an input that names a dossier.
type dossierPath struct {
	ID string `path:"id" max:"100" doc:"Its id, or its dossier code or submission code."`
}

// find returns the row of a dossier in a field of the key.
func (s *service) find(c *call, id string) (row store.Row, err error) {
	const op = "find dossier"
	err = s.office.Store.View(func(t *store.Tx) error {
		if row, err = rowNamed(t, id); errors.Is(err, store.ErrNotFound) {
			return cmp.Or(destroyed(t, id), err)
		}
		return err
	})
	if err == nil {
		err = s.requirePart(row)
	}
	if err != nil {
		return row, env.AsNotFound(op, err)
	}
	return row, s.office.Rights.RequireSight(op, s.actor(c), row.Procedure, row.ProcVersion)
}

// destroyed returns a [ledger.DossierDestroyed] if an id or a code has a grave, else nil.
func destroyed(t *store.Tx, id string) (err error) {
	var g store.Grave
	var buried bool
	if chain, notID := digest.Parse(strings.ToLower(id)); notID == nil {
		g, buried, err = t.Grave(chain)
	} else if code, ok := dossier.NormalCode(id); ok {
		g, buried, err = t.GraveOfCode(code)
	}
	if !buried {
		return err
	}
	return &ledger.DossierDestroyed{Code: g.Code, On: directory.DateOf(env.Millis(g.At))}
}

// requirePart returns store.ErrNotFound for a dossier that this node holds only as the applicant's portal.
func (s *service) requirePart(r store.Row) error {
	return s.office.Store.View(func(t *store.Tx) error { return s.office.Ledger.RequirePart(t, r) })
}

// rowNamed takes a code for what this office was asked under it, if anything, and else for the dossier.
func rowNamed(t *store.Tx, id string) (store.Row, error) {
	if chain, err := digest.Parse(strings.ToLower(id)); err == nil {
		return t.Rows().Get(chain)
	}
	code, ok := dossier.NormalCode(id)
	if !ok {
		return store.Row{}, store.ErrNotFound
	}
	rows, err := query.SearchCode(t, code, ledger.MaxShared)
	switch {
	case err != nil:
		return store.Row{}, err
	case len(rows) == 0:
		return store.Row{}, store.ErrNotFound
	}
	rival := func(r store.Row) bool { return (r.Kind == store.RowChild) == (rows[0].Kind == store.RowChild) }
	if slices.ContainsFunc(rows[1:], rival) {
		return store.Row{}, refuse(http.StatusConflict, "ambiguous",
			"several chains have this code here; search for it and use an id")
	}
	return rows[0], nil
}

func (s *service) getState(c *call, in dossierPath) (state, error) {
	row, found, err := s.atCentre(c, in.ID)
	if err == nil && !found {
		row, err = s.find(c, in.ID)
	}
	return s.stateOf(row), err
}
