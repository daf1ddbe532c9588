package web

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/fold"
	"motcua/directory/input"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/page"
	"motcua/node/papers"
	"motcua/node/scan"
	"motcua/node/sheet"
	"motcua/node/text"
)

func (x *scanCall) action() string { return x.base() + actPath(x.dossier, act.Scanned) }

func (x *scanCall) showTray() error {
	in, err := x.tray.Show(x.r.Context())
	if err != nil {
		return err
	}
	if in.Typed == nil {
		in.Typed = x.proposed()
	}
	fields, more := x.fields(in.Typed)
	out := page.Scan{
		Form: page.Form{Once: newOnce(), Problems: x.faults}, Bar: dossierBar(x.call, x.dossier),
		Back: x.base() + deskPath(x.dossier), Action: x.action(), Script: page.PapersScript().Path,
		Folder: x.folder(), Phone: x.phoneCode(x.call, in.Link), Slots: linkSlots(x.call, x.dossier, deskPapers(x.call, x.dossier)),
		Fields: page.Beside(fields, x.faults), More: page.Beside(more, x.faults), MoreOpen: len(x.faults) > 0,
	}
	hint := x.l.T("scan.file_hint", x.l.Size(papers.MaxFile))
	out.File = page.Field{Name: "file", Label: x.l.T("scan.file"), Hint: hint}.With(x.faults)
	putScanPages(x.l, &out, in)
	if !x.r.URL.Query().Has("watch") {
		if out.Held, err = x.held(); err != nil {
			return err
		}
	}
	x.w.Header().Set("Content-Security-Policy", renewed)
	return x.show(out)
}

// flawWords are the name of each flaw, and the sentence that names its pages.
var flawWords = map[scan.Flaw]struct{ name, finding string }{
	scan.Blank:     {"scan.blank", "scan.blank_pages"},
	scan.Blurred:   {"scan.blurred", "scan.blurred_pages"},
	scan.Tiny:      {"scan.tiny", "scan.tiny_pages"},
	scan.Coarse:    {"scan.coarse", "scan.coarse_pages"},
	scan.Unchecked: {"scan.unchecked", "scan.unchecked_pages"},
}

func flawTag(l text.Lang, f scan.Flaw) *page.Tag {
	switch {
	case f == "":
		return nil
	case f.Grave():
		return new(tag(l, flawWords[f].name, text.Bad))
	}
	return new(tag(l, flawWords[f].name, text.Wait))
}

func putScanPages(l text.Lang, out *page.Scan, in papers.Contents) {
	unticked, flawed := strings.Fields(in.Typed["unticked"]), map[scan.Flaw][]int{}
	for i, p := range in.Pages {
		out.Pages = append(out.Pages, page.ScanPage{
			ID: p.ID, N: i + 1, URL: fmt.Sprintf("%s/%s?turn=%d", out.Action, p.ID, p.Turns),
			Flaw: flawTag(l, p.Flaw), Chosen: !slices.Contains(unticked, p.ID),
		})
		if flawed[p.Flaw] = append(flawed[p.Flaw], i+1); p.Flaw.Grave() {
			out.Keep = &page.Field{Name: "keep", Label: l.T("scan.keep"), Kind: page.CheckField}
		}
	}
	for i, p := range in.Pages {
		if pages := flawed[p.Flaw]; p.Flaw != "" && pages[0] == i+1 {
			out.Findings = append(out.Findings, l.T(flawWords[p.Flaw].finding, pageNumbers(pages)))
		}
	}
	out.Blanks = flawed[scan.Blank] != nil
}

// shownFound bounds the files of the scanner's folder on the page: the newest.
const shownFound = 60

func foundName(f papers.Found) string { return input.Line(strings.ToValidUTF8(f.Name, "?")) }

func (x *scanCall) folder() (out page.ScanFolder) {
	files, err := x.tray.Waiting()
	switch at := x.trays.Folder.Path; {
	case at == "":
		out.Note = x.l.T("scan.no_folder")
	case err != nil:
		out.Note = x.l.T("scan.folder_fault", at)
	case len(files) == 0:
		out.Note = x.l.T("scan.folder_empty", at)
	case len(files) > shownFound:
		out.Note, files = x.l.T("scan.folder_many", shownFound, len(files)), files[len(files)-shownFound:]
	}
	for _, f := range slices.Backward(files) {
		v := page.FoundFile{ID: f.ID.String(), Name: foundName(f), At: f.At, Size: f.Size, Writing: f.Writing}
		if !f.Writing {
			v.Thumbnail = x.action() + "/" + v.ID
		}
		out.Files = append(out.Files, v)
	}
	return out
}

// shownHeld bounds the papers of other dossiers on the page.
const shownHeld = 20

func (x *scanCall) held() (out []page.HeldPaper, err error) {
	v := x.dossier
	offer, err := x.holdings.Offer(x.r.Context(), x.actor, v.Applicant.Identity, v.Procedure)
	for _, h := range offer {
		has := slices.ContainsFunc(v.Papers, func(f sheet.File) bool { return f.Blob == h.File.Blob })
		if has || h.Chain == v.Chain || len(out) == shownHeld {
			continue
		}
		out = append(out, page.HeldPaper{
			ID: h.ID, URL: viewerURL(x.call, h.Chain, h.File.Blob), Title: h.Title,
			Detail: text.Address(h.Number, h.Issuer, h.Owner, h.Code, x.l.Date(h.At)),
			As:     x.requirementField("as-"+h.ID, cmp.Or(h.Fits, noRequirement)),
		})
	}
	return out, err
}

// noRequirement stands in a form for a paper that the procedure does not list. No requirement has such an id.
const noRequirement = "-"

func requirementOf(chosen string) string { return strings.TrimPrefix(chosen, noRequirement) }

func (x *scanCall) requirementField(name, chosen string) page.Field {
	f := page.Field{Name: name, Label: x.l.T("scan.requirement"), Kind: page.SelectField}
	for _, r := range x.dossier.Procedure.Requirements {
		f.Options = append(f.Options, page.Option{Value: r.ID, Label: x.in(r.Name), Chosen: r.ID == chosen})
	}
	other := page.Option{Value: noRequirement, Label: x.l.T("papers.others"), Chosen: chosen == noRequirement}
	f.Options = append(f.Options, other)
	return f
}

// proposed fills in the person concerned, and the next paper that was handed in or is required and has no file.
func (x *scanCall) proposed() map[string]string {
	v := x.dossier
	out := map[string]string{"owner": v.Applicant.Name, "owner_id": v.Applicant.Identity}
	wanted := slices.Clone(v.Details().Papers)
	if v.Intake == nil || len(wanted) == 0 {
		for _, r := range v.Procedure.Requirements {
			wanted = append(wanted, dossier.Handed{Requirement: r.ID})
		}
	}
	for _, p := range wanted {
		done := slices.ContainsFunc(v.Papers, func(f sheet.File) bool {
			return f.Requirement == p.Requirement && (p.Requirement != "" || f.Scan != nil && f.Scan.Title == p.Title)
		})
		if !done && !p.Shown && !p.Held { // what is only shown is not scanned
			out["paper"], out["title"] = cmp.Or(p.Requirement, noRequirement), p.Title
			break
		}
	}
	return out
}

// fields ask for the particulars of a paper: those of every day, and the rare ones.
func (x *scanCall) fields(typed map[string]string) (usual, more []page.Field) {
	field := func(name, label string, kind page.FieldKind) page.Field {
		return page.Field{
			Name: name, Label: x.l.T(label), Kind: kind, Value: typed[name], Max: 200, MaxBytes: dossier.MaxName,
			Optional: name != "owner", Auto: "off", // nothing stays in the browser of a shared computer
		}
	}
	usual = []page.Field{
		x.requirementField("paper", typed["paper"]), field("title", "scan.title", page.TextField),
		field("number", "scan.number", page.TextField), field("date", "scan.date", page.DateField),
		field("issuer", "scan.issuer", page.TextField), field("owner", "scan.owner", page.TextField),
	}
	return usual, []page.Field{
		field("owner_id", "scan.owner_id", page.TextField), field("until", "scan.until", page.DateField),
		field("kind_code", "scan.kind_code", page.TextField),
	}
}

// paper reads the particulars, and notes what is wrong with them.
func (x *scanCall) paper() papers.Paper {
	v, who := x.typed, x.dossier.Applicant
	r := papers.Requirement(x.dossier.Procedure, v.Get("paper"))
	p := dossier.Particulars{
		Title: cmp.Or(typed(v, "title"), papers.Title(r.Name.VI)), KindCode: typedCode(v, "kind_code"),
		Number: typed(v, "number"), Date: x.day("date"), Issuer: typed(v, "issuer"), Until: x.day("until"),
		Owner: typed(v, "owner"), OwnerID: directory.NormalIdentity(typed(v, "owner_id")),
	}
	chosen := r.ID != "" || v.Get("paper") == noRequirement
	x.unless(chosen, "paper", "scan.fault_requirement")
	x.unless(!chosen || p.Title != "", "title", "scan.fault_title")
	x.unless(p.Date <= x.date(), "date", "scan.fault_future")
	x.unless(p.Owner != "", "owner", "scan.fault_owner")
	x.unless(p.Until == "" || p.Until >= p.Date, "until", "scan.fault_until")
	x.unless(p.OwnerID == "" || p.OwnerID == who.Identity || directory.ValidIdentity(p.OwnerID),
		"owner_id", "scan.fault_id")
	if p.OwnerID == who.Identity && fold.Name(p.Owner) != fold.Name(who.Name) {
		p.OwnerID = "" // it was filled in for the person concerned, and the paper is another's
	}
	x.faults = append(x.faults, page.Overlong(x.l, slices.Concat(x.fields(typedAll(v)))...)...)
	return papers.Paper{Particulars: p, Requirement: r.ID}
}

func (x *scanCall) unless(holds bool, field, key string) {
	if !holds {
		x.faults = append(x.faults, page.Problem{Field: field, Text: x.l.T(key)})
	}
}

func (x *scanCall) day(field string) directory.Date {
	s := typed(x.typed, field)
	d, ok := input.Date(s)
	x.unless(ok || s == "", field, "fault.date")
	return directory.Date(d)
}
