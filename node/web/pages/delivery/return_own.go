package delivery

import (
	"cmp"
	"net/url"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/casework/slip"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/result/registry"
	"motcua/node/store/party"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/payment"
	"motcua/node/web/pages/printing"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// chooseOwn puts a dossier of this office on the page: with the form that returns its result, or with where it stands.
func (r *returning) chooseOwn(chain digest.Digest) error {
	v, err := r.desk.Dossier(r.R.Context(), r.actor, chain)
	if err != nil {
		return err
	}

	summary := v.Summary()
	out := &Handover{
		Name: v.Concerns(), Procedure: r.Short(v.Procedure),
		Tag:  present.StatusTag(r.Request, summary),
		Code: ui.Link{URL: r.DeskURL(v.Chain), Label: cmp.Or(v.Code, v.Alias)},
		Rows: present.FilledRows(r.Lang, "return.identity", v.Applicant.Identity),
	}
	filed := dossier.Submission{
		Applicant: v.Applicant, Intake: v.Intake, Filer: v.Filer, Answers: v.Answers, Checked: v.Checked,
	}
	if len(party.About(filed).Persons) > 0 {
		out.Rows = slices.Insert(out.Rows, 0, ui.Row{Label: r.Lang.T("counter.subject"), Value: v.Applicant.Name})
	}
	r.entitled = party.Entitled(filed)

	if desk.IsRecalled(v) {
		out.Tag = ui.PhaseTag(r.Lang, status.Recalled)
	}
	if v.Bill != nil {
		out.Owed = payment.BillTag(r.Lang, *v.Bill).Label
	}

	if next := label.Continuation(r.Lang, summary); next != "" {
		out.Warnings = append(out.Warnings, next)
	}

	if voided := slip.VoidedAt(r.desk.Ledger, chain); !voided.IsZero() {
		warning := r.Lang.T("slip.void_before", r.Lang.Time(voided)) + " " + r.Lang.T("return.check_identity")
		out.Warnings = append(out.Warnings, warning)
	}

	if summary.Phase == status.OnItsWay {
		out.Warnings = append(out.Warnings, r.Lang.T("arrival.not_yet"))
		out.Again = r.Link(desk.ActPath(v, action.PaperArrived), "act.confirm_arrival")
	}

	r.askSignature(out, v)
	out.Against = desk.Warnings(r.Request, r.desk.Ledger, r.actor, chain)
	r.chosen, r.identity, r.page.Chosen = chain, v.Applicant.Identity, out
	for _, k := range []action.Kind{action.Returned, action.PartReturned} {
		switch why, listed := desk.Allowed(v, k); {
		case listed && why == nil:
			r.askReturn(out, v, k)
			return nil
		case listed && k == action.Returned && summary.Phase.StepsDone():
			out.Warnings = append(out.Warnings, r.In(why.Message))
		}
	}
	if err := r.askReplacement(out, v); err != nil || out.Action != "" {
		return err
	}
	r.askCameBack(out, v)
	if out.Action != "" {
		return nil
	}
	if _, posted, err := r.mailroom.Posted(r.actor, chain); err != nil {
		return err
	} else if posted {
		out.Again = r.Link(correctPath+"?dossier="+chain.String(), "post.correct")
	}
	if !v.Status.Ended() && !summary.Phase.StepsDone() {
		out.Warnings = append(out.Warnings, r.Lang.T("return.not_ready"))
	}
	out.Rows = append(out.Rows, standingRows(r.Request, v)...)
	return nil
}

// askSignature says that a result is unsigned, and lets the clerk who holds the signed sheet confirm it.
func (r *returning) askSignature(out *Handover, v query.Dossier) {
	if !v.AwaitsSignature() {
		return
	}

	out.Warnings = append(out.Warnings, r.Lang.T("by_hand.sign_first"))
	out.ByHand = ui.HandSigning{Once: site.NewOnce(), Return: v.Chain.String()}
	for _, f := range v.Given {
		if f.OnPaper() && f.AwaitsSignature() {
			out.ByHand.Add(f.Ref, !registry.IsNote(f.Name))
		}
	}
}

func (r *returning) askReturn(out *Handover, v query.Dossier, k action.Kind) {
	x, method := r.acts.Embedded(r.Request, r.actor, k), deskFormOf(v).now.Method
	if r.sought.card.Identity != "" {
		method = dossier.AtDesk
	}
	x.Typed = r.filledIn(method)
	out.arrange(x.FieldsFor(v), r.page.Problems)
	trimHints(r.Request, out, v)
	out.Action = r.actionFor(v, x.Entry.Name)
	out.Button, out.Files = r.Lang.T(x.Entry.Words().Button), resultFiles(r.Request, v)
	if k == action.PartReturned {
		out.Warnings = append(out.Warnings, r.Lang.T("delivery.part"))
	} else if v.Outcome != 0 {
		out.Rows = append(out.Rows, ui.Rows(r.Lang, "act.outcome", label.Outcome(r.Lang, v.Outcome))...)
	}
	out.Rows = append(out.Rows, cameBackRows(r.Request, v)...)
	out.Rows = append(out.Rows, entitledRow(r.Lang, r.entitled))
}

// actionFor is the address to which the form of a handing over is posted.
func (r *returning) actionFor(v query.Dossier, form string) string {
	return r.Base() + r.within(returnPath+"/"+v.Chain.String()+"/"+form, url.Values{})
}

// trimHints leaves out what the page says anyway: the sum that is owed, and that the person wished to come here.
func trimHints(c *site.Request, out *Handover, v query.Dossier) {
	for i, f := range out.Money {
		if f.Name == payment.FeePrefix+"means" {
			out.Money[i].Hint = ""
		}
	}
	if deskFormOf(v).now.At(string(c.Here)) == (dossier.Delivery{}) {
		ui.Named(out.How, "method").Hint = ""
	}
}

func entitledRow(l i18n.Lang, all []dossier.Collector) ui.Row {
	row := ui.Row{Label: l.T("delivery.entitled")}
	for i, e := range all {
		if i > 0 {
			row.Value += "\n"
		}
		row.Value += i18n.Address(e.Name, e.Authority.Relation)
	}
	return row
}

// resultFiles are the results that hold.
func resultFiles(c *site.Request, v query.Dossier) []ui.Download {
	holding := slices.DeleteFunc(slices.Clone(v.Results), func(f overview.File) bool { return !f.Amended.IsZero() })
	return present.FileRows(c, holding, desk.FileURL(c, v.Chain))
}

// standingRows tell the person at the counter where a dossier stands.
func standingRows(c *site.Request, v query.Dossier) (out []ui.Row) {
	add := func(label, value string) { out = append(out, present.FilledRows(c.Lang, label, value)...) }
	if v.Status.Ended() {
		add("label.reason", present.EndReason(c.Lang, v))
		for _, g := range deliveryGroups(c, v, "") {
			out = append(out, g.Rows...)
		}
		return out
	}
	add("return.held_by", present.HolderName(c, v.Summary(), v.Holder))
	if v.Next != nil {
		add("return.step", c.In(v.Next.Step.Name))
	}
	if due := present.DueOf(c, v); due != nil {
		add("due.title", i18n.Address(cmp.Or(due.Promise, c.Lang.Time(due.At)), present.TimeLeft(c, v.Summary()).Label))
	}
	if wanted := present.WantedOf(c, v); wanted != nil {
		for _, item := range wanted.Items {
			add("return.wanted", i18n.Address(item.Name, item.Reason))
		}
	}
	return out
}

// give says that the result of a chain was handed over, with what there is to print. It returns the identity number
// of its person. An address alone makes the page say nothing that is not so.
func (r *returning) give(done string) (identity string, _ error) {
	chain, err := digest.Parse(done)
	if err != nil {
		return "", nil
	}
	r.page.Done = done
	i, err := r.shelf.Item(r.R.Context(), r.actor, chain)
	if directory.CodeOf(err) != directory.NotFound {
		return r.giveSent(i), err
	}
	v, err := r.desk.Dossier(r.R.Context(), r.actor, chain)
	partly := slices.ContainsFunc(v.Parts, func(p overview.Part) bool { return p.Part.ReturnedAt != 0 })
	if err != nil || v.Summary().Phase != status.Returned && !partly {
		return "", err
	}
	r.page.Given = []ui.Given{givenOf(r.Request, v)}
	return v.Applicant.Identity, nil
}

// cameBackRows name the paper that has last come back from an office without a node. It may have no file.
func cameBackRows(c *site.Request, v query.Dossier) (rows []ui.Row) {
	for _, x := range v.Exchanges {
		if _, dispatched := dossier.DispatchList(x.Question); !dispatched {
			continue
		}

		rows = nil
		if o := x.Opinion; o.Number != "" && o.Verdict != dossier.Lacks {
			rows = ui.Rows(c.Lang, "liaison.back", o.Number+" – "+x.Body)
		}
	}
	return rows
}

// givenOf offers one print of the results and the money receipts of the day, and then each of them.
func givenOf(c *site.Request, v query.Dossier) ui.Given {
	out := ui.Given{
		Heading: c.Lang.T("return.done"), Code: v.Code, URL: c.DeskURL(v.Chain),
		Facts: []string{v.Concerns(), c.Short(v.Procedure)},
	}
	if v.Summary().Phase != status.Returned {
		out.Heading = c.Lang.T("return.done_partly")
	}
	bound := printing.HasRejection(v)
	if bound {
		out.Sheets = append(out.Sheets, printing.DeskPrint(c, v.Chain, letter.Reject, 0))
	}
	for _, f := range resultFiles(c, v) {
		if out.Links = append(out.Links, ui.Link{URL: f.URL, Label: f.Name}); printing.InBundle(f.File) {
			bound = true
		} else if !f.OnPaper() {
			out.Facts = append(out.Facts, c.Lang.T("return.print_apart", f.Name))
		}
	}
	for _, i := range printing.PaidToday(c, v) {
		p := v.Bill.Payments[i]
		at := payment.ReceiptURL(c, p)
		out.Facts, bound = append(out.Facts, c.Lang.T("counter.paid", c.Lang.Money(p.Amount))), true
		out.Sheets = append(out.Sheets,
			ui.Print{Label: payment.PrintLabel(c.Lang, p), A4: at, Roll: at + "&paper=80"})
	}
	if bound && !v.OnPaper() { // another print of a signed sheet would be unsigned
		all := printing.Bundle(c, c.Lang.T("counter.print_all"), printing.OnReturn, v.Chain)
		out.Sheets = slices.Insert(out.Sheets, 0, all)
	}
	return out
}
