package printing

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/dossier"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/overview"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// draftOfChain drafts a sheet that is about the work of one chain of this office, which may be a child.
func draftOfChain(p *Printer, chain digest.Digest, w letter.Which) (draft, error) {
	h, err := p.Ledger.Load(op, chain)
	switch {
	case err != nil:
		return draft{}, err
	case w.Kind == letter.Posting:
		return draftPosting(p, h)
	}
	n := cmp.Or(w.N, len(h.State.Referrals))
	if n < 1 || n > len(h.State.Referrals) || !dossier.IsSent(h.State.Referrals[n-1].Question) {
		return draft{}, noSuchSheet()
	}
	r := h.State.Referrals[n-1]
	e := h.Chain[slices.IndexFunc(h.Chain, func(e dossier.Signed) bool { return e.ID() == r.ID })].Event

	kind := letter.Refer
	if r.IsDispatch() {
		kind = letter.Dispatch
	}
	d := p.about(h.Root, kind, e.Office, env.Millis(r.At))
	d.actor = e.Actor
	d.name, d.until = d.name+r.ID.String(), time.Unix(dossier.FactsOf(e).Until, 0)
	maps.Copy(d.values, printtemplate.Values{
		"n": strconv.Itoa(n), "body": r.Body, "reason": r.Question, "until": printtemplate.Moment(d.until),
		"silence": r.Silence, "officer": e.Actor.Name,
	})
	d.rows = dispatchRows(r.Question)

	// A letter follows corrections until it is answered. From then on it prints as it was sent.
	h.Root.Corrections = slices.DeleteFunc(slices.Clone(h.Root.Corrections), func(c dossier.Correction) bool {
		return !r.Open() && c.At > r.ClosedAt
	})
	d.name += correctedName(h.Root)
	return d, nil
}

// dispatchRows are the documents that go with a letter. In each line, their count follows the last colon.
func dispatchRows(question string) (rows []printtemplate.Values) {
	list, _ := dossier.DispatchList(question)
	for line := range strings.Lines(list) {
		item, count := strings.TrimSpace(line), ""
		if i := strings.LastIndex(item, ":"); i > 0 {
			item, count = item[:i], item[i+1:]
		}
		if item != "" {
			rows = append(rows, printtemplate.Values{"item": item, "remark": count})
		}
	}
	return rows
}

// draftPosting drafts the notice that hangs in public. Of the applicant it has the name alone, beside the plot.
func draftPosting(p *Printer, h ledger.Held) (draft, error) {
	days, err := p.Days()
	if err != nil {
		return draft{}, err
	}
	posted, ok := dossier.Posted(h.State, h.Plan, dossier.Act{Working: days.Working})
	if !ok {
		return draft{}, noSuchSheet()
	}
	d := p.about(h.Root, letter.Posting, h.State.Office, env.Millis(dossier.AtStepSince(h.State)))
	d.name += string(posted.From+"/"+posted.To) + correctedName(h.Root)
	d.values["from"], d.values["to"] = i18n.VI.Day(posted.From), i18n.VI.Day(posted.To)
	return d, nil
}

// partDates gives each of several results its own day, for the receipt.
func partDates(p *Printer, s dossier.State, pl dossier.Plan) string {
	days, err := p.Days()
	if err != nil || s.Due == 0 {
		return ""
	}
	var lines []string
	for _, part := range overview.Parts(s, pl, days) {
		lines = append(lines, i18n.VI.T("liaison.part_due", part.Part.Name.VI, i18n.VI.Date(part.Due.Time())))
	}
	return strings.Join(lines, " ")
}

// draftForDesk drafts a sheet about a chain, or about its dossier, for a member of staff.
func draftForDesk(
	ctx context.Context, p *Printer, actor directory.Account, chain digest.Digest, w letter.Which,
) (draft, error) {
	switch root, err := p.look(ctx, actor, chain); {
	case err != nil:
		return draft{}, err
	case w.Kind == letter.Refer, w.Kind == letter.Dispatch, w.Kind == letter.Posting:
		return draftOfChain(p, chain, w)
	default:
		return p.draft(root, w)
	}
}
