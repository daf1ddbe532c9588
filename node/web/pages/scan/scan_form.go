package scan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/casework/attachment"
	"motcua/node/document/scan"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func (x *scanRequest) path() string {
	if x.loose != nil {
		return x.loose.Path
	}
	return desk.ActPath(x.dossier, action.Scanned)
}

func (x *scanRequest) query() string { return cmp.Or(x.loose, &Loose{}).Query }

func (x *scanRequest) action() string { return x.Base() + x.path() }

func (x *scanRequest) showTray() error {
	in, err := x.tray.Show(x.R.Context())
	if err != nil {
		return err
	}
	out := Scan{
		Form: site.NewForm(x.faults...), Action: x.action(), Query: x.query(),
		Script: PapersScript().Path, Folder: x.folder(), Phone: x.phoneCode(x.Request, in.Link),
	}
	hint := x.Lang.T("scan.file_hint", x.Lang.Size(attachment.MaxFile))
	out.File = ui.Field{Name: "file", Label: x.Lang.T("scan.file"), Hint: hint}.With(x.faults)
	putScanPages(x.Lang, &out, in)
	if x.loose != nil {
		x.describeLoose(&out, in)
	} else if err := x.describeDossier(&out, in); err != nil {
		return err
	}
	x.W.Header().Set("Content-Security-Policy", site.FetchPolicy)
	return x.Show(out)
}

// describeDossier adds the dossier, its papers, and the questions for one more.
func (x *scanRequest) describeDossier(out *Scan, in attachment.Contents) (err error) {
	typed := in.Typed
	if typed == nil {
		typed = x.proposed()
	}
	fields, more := x.fields(typed)
	out.Bar, out.Back = desk.DossierBar(x.Request, x.dossier), x.DeskURL(x.dossier.Chain)
	out.Slots = linkSlots(x.Request, x.dossier, desk.PapersOf(x.Request, x.dossier))
	out.Fields, out.More, out.MoreOpen = ui.Beside(fields, x.faults), ui.Beside(more, x.faults), len(x.faults) > 0
	if !x.HasParam("watch") {
		out.Sign = signOffer(x.Lang, x.issuer.ScanSigners(x.R.Context(), x.actor), x.faults)
		out.Held, err = x.held()
	}
	return cmp.Or(err, x.slots.Tray.Fill(x.Request, TraySlot{x.dossier, x.tray, in.Pages, out}))
}

// flawWords are the name of each flaw, and the sentence that names its pages.
var flawWords = map[scan.Flaw]struct{ name, finding string }{
	scan.Blank:     {"scan.blank", "scan.blank_pages"},
	scan.Blurred:   {"scan.blurred", "scan.blurred_pages"},
	scan.Tiny:      {"scan.tiny", "scan.tiny_pages"},
	scan.Coarse:    {"scan.coarse", "scan.coarse_pages"},
	scan.Unchecked: {"scan.unchecked", "scan.unchecked_pages"},
}

func flawTag(l i18n.Lang, f scan.Flaw) *ui.Tag {
	switch {
	case f == "":
		return nil
	case f.Grave():
		return new(site.Tag(l, flawWords[f].name, i18n.Bad))
	}
	return new(site.Tag(l, flawWords[f].name, i18n.Wait))
}

func putScanPages(l i18n.Lang, out *Scan, in attachment.Contents) {
	unticked, flawed := strings.Fields(in.Typed["unticked"]), map[scan.Flaw][]int{}
	for i, p := range in.Pages {
		out.Pages = append(out.Pages, ScanPage{
			ID: p.ID, N: i + 1, URL: fmt.Sprintf("%s/%s?turn=%d", out.Action, p.ID, p.Turns),
			Flaw: flawTag(l, p.Flaw), Chosen: !slices.Contains(unticked, p.ID),
		})
		if flawed[p.Flaw] = append(flawed[p.Flaw], i+1); p.Flaw.Grave() {
			out.Keep = &ui.Field{Name: "keep", Label: l.T("scan.keep"), Kind: ui.CheckField}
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

func foundName(f attachment.Found) string { return input.Line(strings.ToValidUTF8(f.Name, "?")) }

func (x *scanRequest) folder() (out ScanFolder) {
	files, err := x.tray.Waiting()
	switch {
	case x.trays.Folder.Path == "":
		out.Note = x.Lang.T("scan.no_folder")
	case err != nil:
		x.Log.Warn("the scanner's folder cannot be read", "err", err)
		out.Note = x.Lang.T("scan.folder_fault")
	case len(files) == 0:
		out.Note = x.Lang.T("scan.folder_empty")
	case len(files) > shownFound:
		out.Note, files = x.Lang.T("scan.folder_many", shownFound, len(files)), files[len(files)-shownFound:]
	}
	for _, f := range slices.Backward(files) {
		v := FoundFile{ID: f.ID.String(), Name: foundName(f), At: f.At, Size: f.Size, Writing: f.Writing}
		if !f.Writing {
			v.Thumbnail = x.action() + "/" + v.ID
		}
		out.Files = append(out.Files, v)
	}
	return out
}

// shownHeld bounds the papers of other dossiers on the page.
const shownHeld = 20

func (x *scanRequest) held() (out []HeldPaper, err error) {
	v := x.dossier
	offer, err := x.holdings.Offer(x.R.Context(), x.actor, v.Applicant.Identity, v.Procedure)
	for _, h := range offer {
		has := slices.ContainsFunc(v.Papers, func(f overview.File) bool { return f.Blob == h.File.Blob })
		if has || h.Chain == v.Chain || len(out) == shownHeld {
			continue
		}
		look := viewerURL(x.Request, h.Chain, h.File.Blob)
		if h.CopyOf != "" {
			look = ""
		}
		out = append(out, HeldPaper{
			ID: h.ID, URL: look, Title: h.Title,
			Detail: i18n.Address(h.Number, h.Issuer, h.Owner, h.Code, x.Lang.Date(h.At)),
			As:     x.requirementField("as-"+h.ID, cmp.Or(h.Fits, noRequirement)),
		})
	}
	return out, err
}

// noRequirement stands in a form for a paper that the procedure does not list. No requirement has such an id.
const noRequirement = "-"

func requirementOf(chosen string) string { return strings.TrimPrefix(chosen, noRequirement) }

func (x *scanRequest) requirementField(name, chosen string) ui.Field {
	var options []ui.Option
	for _, r := range x.dossier.Procedure.Requirements {
		options = append(options, ui.Option{Value: r.ID, Label: x.In(r.Name)})
	}
	options = append(options, ui.Option{Value: noRequirement, Label: x.Lang.T("papers.others")})
	ui.Choose(options, chosen)
	return ui.Field{Name: name, Label: x.Lang.T("scan.requirement"), Kind: ui.SelectField, Options: options}
}

// proposed fills in the person concerned, and the next paper that was handed in or is required and has no file.
func (x *scanRequest) proposed() map[string]string {
	v := x.dossier
	out := map[string]string{"owner": v.Applicant.Name, "owner_id": v.Applicant.Identity}
	wanted := slices.Clone(v.Details().Papers)
	if v.Intake == nil || len(wanted) == 0 {
		for _, r := range v.Procedure.Requirements {
			wanted = append(wanted, dossier.Handed{Requirement: r.ID})
		}
	}
	for _, p := range wanted {
		done := slices.ContainsFunc(v.Papers, func(f overview.File) bool {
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
func (x *scanRequest) fields(typed map[string]string) (usual, more []ui.Field) {
	field := func(name, label string, kind ui.FieldKind) ui.Field {
		return ui.Field{
			Name: name, Label: x.Lang.T(label), Kind: kind, Value: typed[name], Max: 200, MaxBytes: dossier.MaxName,
			Optional: name != "owner", Auto: "off", // nothing stays in the browser of a shared computer
		}
	}
	usual = []ui.Field{
		x.requirementField("paper", typed["paper"]), field("title", "scan.title", ui.TextField),
		field("number", "scan.number", ui.TextField), field("date", "scan.date", ui.DateField),
		field("issuer", "scan.issuer", ui.TextField), field("owner", "scan.owner", ui.TextField),
	}
	return usual, []ui.Field{
		field("owner_id", "scan.owner_id", ui.TextField), field("until", "scan.until", ui.DateField),
		field("kind_code", "scan.kind_code", ui.TextField),
	}
}

// paper reads the particulars, and notes what is wrong with them.
func (x *scanRequest) paper() attachment.Paper {
	v, who := x.typed, x.dossier.Applicant
	r := attachment.Requirement(x.dossier.Procedure, v.Get("paper"))
	p := dossier.Particulars{
		Title: cmp.Or(site.Typed(v, "title"), attachment.Title(r.Name.VI)), KindCode: site.TypedCode(v, "kind_code"),
		Number: site.Typed(v, "number"), Date: x.day("date"), Issuer: site.Typed(v, "issuer"), Until: x.day("until"),
		Owner: site.Typed(v, "owner"), OwnerID: directory.NormalIdentity(site.Typed(v, "owner_id")),
	}
	chosen := r.ID != "" || v.Get("paper") == noRequirement
	x.unless(chosen, "paper", "scan.fault_requirement")
	x.unless(!chosen || p.Title != "", "title", "scan.fault_title")
	x.unless(p.Date <= x.Date(), "date", "scan.fault_future")
	x.unless(p.Owner != "", "owner", "scan.fault_owner")
	x.unless(p.Until == "" || p.Until >= p.Date, "until", "scan.fault_until")
	x.unless(p.OwnerID == "" || p.OwnerID == who.Identity || directory.ValidIdentity(p.OwnerID),
		"owner_id", "scan.fault_id")
	if p.OwnerID == who.Identity && normalize.Name(p.Owner) != normalize.Name(who.Name) {
		p.OwnerID = "" // it was filled in for the person concerned, and the paper is another's
	}
	x.faults = append(x.faults, ui.Overlong(x.Lang, slices.Concat(x.fields(site.TypedAll(v)))...)...)
	return attachment.Paper{Particulars: p, Requirement: r.ID}
}

func (x *scanRequest) unless(holds bool, field, key string) {
	if !holds {
		x.faults = append(x.faults, ui.FaultAt(x.Lang, field, key)...)
	}
}

func (x *scanRequest) day(field string) directory.Date {
	s := site.Typed(x.typed, field)
	d, ok := input.Date(s)
	x.unless(ok || s == "", field, "fault.date")
	return directory.Date(d)
}
