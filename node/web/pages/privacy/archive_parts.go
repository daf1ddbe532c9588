package privacy

import (
	"fmt"
	"slices"
	"strconv"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/dossier/overview"
	"motcua/node/payment/unpaid"
	"motcua/node/records/privacy"
	"motcua/node/store/env"
	"motcua/node/web/present"
	"motcua/node/web/ui"
)

func noWarning(overview.File) string { return "" }

// addDossier adds the line of the n-th dossier, and its content if that belongs into this part.
func (a *archive) addDossier(n int, d privacy.Dossier) {
	out := dossierData{
		Code: d.Code, Procedure: d.Procedure, ProcedureName: a.procedure(d.Procedure, d.ProcVersion), Status: d.Status,
		Office: d.Root, HeldBy: d.Holders, FoundBy: d.Tie, Submitted: d.Submitted, Part: d.Part, Keep: d.Keep,
		Phase: d.Summary().At(a.now).Phase, GoesOn: label.Continuation(a.Lang, d.Summary()),
	}
	if d.Part == a.data.Part && d.Tie != privacy.AsFiler {
		a.addContent(n, d, &out)
	}
	a.data.Dossiers = append(a.data.Dossiers, out)
}

func (a *archive) addContent(n int, d privacy.Dossier, out *dossierData) {
	ctx, who := a.c.R.Context(), a.survey.Person
	content, answered, err := a.service.Content(ctx, who, d)
	for _, office := range d.Holders {
		if !slices.Contains(answered, office) {
			a.data.Missing = append(a.data.Missing, a.T("rights.missing_dossier", d.Code, a.office(office)))
		}
	}
	if err != nil {
		return
	}
	v := a.sheets.View(content.Sheet)
	v.Exact = d.Exact
	present.TranslateReasons(a.c, &v)
	files := &folder{archive: a, name: fmt.Sprintf("ho-so/%03d-%s", n+1, plainName(d.Code+".")), about: d.Code}
	files.fetch = func(f overview.File) ([]byte, error) { return a.service.File(ctx, who, d.Chain, f, answered) }
	out.FromCopy = string(answered[0]) != d.Root
	out.Applicant, out.Answers = particularsOf(v.Applicant), answersOf(v.Answers)
	out.Papers = files.add(v.Papers, noWarning)
	out.Results = files.add(v.Results, func(f overview.File) string { return present.AmendedWords(a.Lang, f) })
	if why := unpaid.Explain(a.Lang, &v.Overview); why != "" {
		a.data.Missing = append(a.data.Missing, d.Code+": "+why)
	}
	if v.Summary().Phase.WithoutResult() || v.Outcome == dossier.Rejected {
		out.Reason = present.EndReason(a.Lang, v)
	}
	for _, e := range present.InDateOrder(v.History) {
		out.History = append(out.History, actData{
			At: privacy.Moment(e.At), What: present.EventTitle(a.Lang, v, e), By: e.Actor,
			Office: a.c.OfficeName(e.Office), Amount: e.Amount, Receipt: e.Receipt,
		})
	}
	for _, m := range v.Messages {
		if m.Name == "" { // it was a former person's
			continue
		}
		out.Messages = append(out.Messages, actData{
			At: privacy.Moment(m.At), What: label.Act(a.Lang, m.Kind), By: m.Name, Office: a.office(m.Office.Code),
			Text:  m.Text,
			Files: files.add(m.Files, noWarning),
		})
	}
	if r := content.Rating; r != nil {
		out.Rating = &ratingData{privacy.Moment(r.At), r.Grade, r.Words}
		for _, other := range r.Others {
			out.OtherRatings = append(out.OtherRatings, &ratingData{privacy.Moment(other.At), other.Grade, other.Words})
		}
	}
	out.Looks = a.looks(v.LookLog)
	a.chapters = append(a.chapters, a.dossierChapter(d, v, *out))
}

func (a *archive) dossierChapter(d privacy.Dossier, v query.Dossier, x dossierData) chapter {
	first := ui.Way{Text: a.dossierNote(d), Rows: a.particularRows(x.Applicant)}
	if x.FromCopy {
		first.Warning = a.T("rights.copy_only", a.office(directory.OfficeCode(d.Root)))
	}
	first.Rows = append(first.Rows, present.FilledRows(a.Lang, "label.reason", x.Reason)...)
	parts := append([]ui.Way{first}, groupParts(present.FiledGroups(a.c, v))...)
	parts = append(parts, a.fileList("rights.papers", x.Papers), a.fileList("rights.results", x.Results),
		a.actList("rights.history", x.History), a.actList("rights.messages", x.Messages))
	for _, r := range append([]*ratingData{x.Rating}, x.OtherRatings...) {
		if r == nil {
			continue
		}
		grade := a.T("rate.grade_" + strconv.Itoa(int(r.Grade)))
		parts = append(parts, ui.Way{Title: a.T("rights.rating"), Text: sentences(a.Time(r.At.Time()), grade, r.Words)})
	}
	return chapter{chapterID(d), a.T("rights.dossier", d.Code), append(parts, a.actList("looks.title", x.Looks))}
}

func (a *archive) particularRows(p *particulars) []ui.Row {
	return present.ApplicantRows(a.Lang, p.Name, p.Identity, p.Phone, p.Email, p.Address)
}

func groupParts(groups []ui.Group) (out []ui.Way) {
	for _, g := range groups {
		out = append(out, ui.Way{Title: g.Title, Rows: g.Rows})
	}
	return out
}

func (a *archive) looks(all []overview.Look) (out []actData) {
	for _, l := range all {
		named := query.Look{Look: l, ShownBy: overview.RefTo(l.Office)}
		if l.SignedIn != "" {
			named.SignedInAt = a.service.Ref(l.SignedIn, a.c.Date())
		}
		out = append(out, actData{
			At: privacy.Moment(l.At), What: i18n.Upper(present.WhyLooked(a.c, named)), By: present.WhoLooked(a.c, named),
			Office: a.office(directory.OfficeCode(l.Office)),
		})
	}
	return out
}

// fileList is a part of the index, which the index leaves out if it is empty. So is actList.
func (a *archive) fileList(title string, files []fileData) ui.Way {
	out := ui.Way{Title: a.T(title)}
	for _, f := range files {
		item := ui.WayItem{Name: f.Name, Note: sentences(a.Size(f.Size), f.Warning)}
		if f.Path == "" {
			item.Note = a.T("rights.missing")
		} else {
			item.Do = ui.Link{URL: f.Path, Label: a.T("rights.open_file")}
		}
		out.Items = append(out.Items, item)
	}
	return out
}

func (a *archive) actList(title string, acts []actData) ui.Way {
	out := ui.Way{Title: a.T(title)}
	for _, x := range acts {
		note := i18n.Address(a.Time(x.At.Time()), x.By, x.Office)
		if x.Amount > 0 {
			note += "\n" + i18n.Address(a.Money(x.Amount), x.Receipt)
		}
		if x.Text != "" {
			note += "\n" + x.Text
		}
		out.Items = append(out.Items, ui.WayItem{Name: x.What, Note: note})
		out.Items = append(out.Items, a.fileList(title, x.Files).Items...)
	}
	return out
}

func (a *archive) addOffices() {
	drafts := 0
	for _, h := range a.survey.Holdings {
		out := officeData{
			Code: h.Office, Name: a.office(h.Office), AccountCopy: h.Account, SignIns: h.SignIns, Entries: h.Entries,
			Visits: h.Visits, OtherName: h.OtherName, Cut: h.Cut, Held: h.Outreach,
			Records: a.addRecords(h), Namesakes: h.Namesakes,
		}
		for _, d := range h.Drafts {
			if drafts++; a.data.Part == 1 {
				out.Drafts = append(out.Drafts, a.addDraft(drafts, h.Office, d))
			}
		}
		a.data.Offices = append(a.data.Offices, out)
	}
}

func (a *archive) addDraft(n int, office directory.OfficeCode, d privacy.Draft) draftData {
	title := a.T("rights.draft", a.procedure(d.Procedure, d.ProcVersion))
	files := &folder{archive: a, name: fmt.Sprintf("ban-nhap/%02d", n), about: title}
	files.fetch = func(f overview.File) ([]byte, error) {
		return a.service.DraftFile(a.c.R.Context(), a.survey.Person, office, d.ID, f)
	}
	out := draftData{d.Procedure, d.Updated, answersOf(d.Answers), files.add(d.Papers, noWarning), d.Keep}
	parts := []ui.Way{{Text: i18n.Address(a.Time(d.Updated.Time()), a.office(office))}}
	if p, ok := a.service.Catalogue.Procedure(d.Procedure, d.ProcVersion); ok && out.Answers != nil {
		parts = append(parts, groupParts(present.AnswerGroups(a.c, p, d.Answers, ""))...)
	}
	a.chapters = append(a.chapters, chapter{Title: title, Parts: append(parts, a.fileList("rights.papers", out.Papers))})
	return out
}

func (a *archive) addComplaints() {
	for _, k := range complaintsOf(a.survey) {
		out := complaintData{Kind: string(k.Kind), Filed: k.Filed, HeldBy: k.holders, Keep: k.Keep}
		if k.Case != nil && k.Case.Validate() == nil {
			out.Code, out.Sender, out.Looks = k.Case.Code, particularsOf(k.Case.Sender), a.looks(k.Looks)
			for _, e := range k.Case.Entries {
				out.History = append(out.History, actData{
					At: privacy.Moment(e.At), What: e.Title(a.Lang), By: e.By, Text: e.Text,
					Office: a.office(directory.OfficeCode(e.Office)),
				})
			}
			a.chapters = append(a.chapters, chapter{Title: a.T("complaint.kind."+out.Kind) + " " + out.Code, Parts: []ui.Way{
				{Rows: a.particularRows(out.Sender)}, a.actList("rights.history", out.History),
				a.actList("looks.title", out.Looks),
			}})
		}
		a.data.Complaints = append(a.data.Complaints, out)
	}
}

// addAccount adds the account with its sign-ins. The directory gives its history only to its signed-in owner.
func (a *archive) addAccount() {
	own := a.survey.Account
	if own.ID == "" {
		return
	}
	out := &accountData{particulars: particularsOf(env.Details(own)), Login: own.Login, Proofs: own.Proofs}
	for _, key := range own.Passkeys {
		out.Passkeys = append(out.Passkeys, key.Label)
	}
	history := ui.Way{Title: a.T("history.title"), Text: a.T("rights.history_desk")}
	if !a.survey.AtDesk() {
		lines, err := a.history(a.c, own)
		if err != nil {
			a.data.Missing = append(a.data.Missing, a.T("rights.missing_history"))
		}
		for _, l := range lines {
			out.History = append(out.History, actData{At: privacy.Moment(l.At.UnixMilli()), What: l.What, By: l.By})
		}
		history = a.actList("history.title", out.History)
	}
	var signIns []actData
	for _, h := range a.survey.Holdings {
		for _, in := range h.SignIns {
			signIns = append(signIns, actData{At: in.At, What: a.office(h.Office), By: i18n.Address(in.Browser, in.Address)})
		}
	}
	a.data.Account = out
	a.chapters = append(a.chapters, chapter{
		Title: a.T("account.title"), Parts: []ui.Way{a.actList("rights.kind.sign_ins", signIns), history},
	})
}

func (a *archive) addMandates() {
	for _, m := range a.survey.Mandates {
		a.data.Mandates = append(a.data.Mandates, mandateData{
			m.Giver.Name, m.Agent.Name, m.Field, m.Procedure, m.Power, m.Valid.From, m.Valid.To, privacy.Moment(m.Ended.At),
		})
	}
}
