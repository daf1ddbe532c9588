package centre

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/sheet"
	"motcua/directory/common"
	"motcua/directory/course"
	"motcua/directory/guarding"
	"motcua/directory/law"
	"motcua/directory/reform"
	"motcua/directory/release"
	"motcua/directory/search"
	"motcua/directory/tariff"
	"motcua/node/bridge"
	"motcua/node/colleague"
	"motcua/node/complaint"
	"motcua/node/counter"
	"motcua/node/formset"
	"motcua/node/front"
	"motcua/node/guide"
	"motcua/node/internal/casework/inbox"
	"motcua/node/internal/casework/resultdoc"
	"motcua/node/internal/casework/resultkind"
	"motcua/node/internal/catalogue/branch"
	"motcua/node/internal/catalogue/branding"
	"motcua/node/internal/catalogue/codelist"
	"motcua/node/internal/catalogue/refresh"
	"motcua/node/internal/catalogue/terms"
	"motcua/node/internal/catalogue/topic"
	"motcua/node/internal/certification/formula"
	"motcua/node/internal/offers/eligibility"
	"motcua/node/internal/records/retention"
	"motcua/node/internal/statistics/goals"
	"motcua/node/liaison"
	"motcua/node/paperkind"
	"motcua/node/report"
	"motcua/node/setup"
	"motcua/node/stall"
)

// AnnexKind is what editors know of the annexes of one name.
type AnnexKind struct {
	Name string
	// Dated is set where earlier days keep the annex that they had. Any other annex holds as soon as it is published,
	// and takes the room of the one before in editions.
	Dated bool
	// builtin returns the body that holds while none is published. It is nil for cards, which depend on the tables.
	builtin func() []byte
	lint    func(body []byte, t catalogue.Tables) []catalogue.Finding
}

// AnnexKinds are all there are, but for the procedures' result templates, and the readings of the Portal's records.
func AnnexKinds() []AnnexKind {
	return append([]AnnexKind{
		{Name: tariff.Annex, Dated: true, builtin: tariff.Builtin, lint: catalogue.LintTariffs},
		{Name: course.Annex, Dated: true, builtin: course.Builtin, lint: liaison.LintCourses},
		{Name: terms.Annex, Dated: true, builtin: terms.Builtin, lint: terms.Lint},
		{Name: directory.BranchesAnnex, Dated: true, builtin: branch.Builtin, lint: lintBranches},
		{Name: formset.AnnexName, Dated: true, builtin: formset.Builtin, lint: formset.Lint},
		{Name: resultkind.Annex, Dated: true, builtin: resultkind.Builtin, lint: resultkind.Lint},
		{Name: resultdoc.Annex, Dated: true, builtin: resultdoc.Builtin, lint: resultdoc.Lint},
		{Name: formula.Annex, Dated: true, builtin: formula.Builtin, lint: formula.Lint},
		{Name: codelist.Annex, Dated: true, builtin: codelist.Builtin, lint: lintLists},
		{Name: counter.ChannelsAnnex, Dated: true, builtin: counter.BuiltinChannels, lint: counter.LintChannels},
		{Name: complaint.Annex, Dated: true, builtin: complaint.Builtin, lint: complaint.Lint},
		{Name: report.Annex, Dated: true, builtin: report.Builtin, lint: report.Lint},
		{Name: report.CertificationAnnex, Dated: true, builtin: report.BuiltinCertification, lint: report.LintCertification},
		{Name: goals.Annex, Dated: true, builtin: goals.Builtin, lint: goals.Lint},
		{Name: stall.Annex, Dated: true, builtin: stall.Builtin, lint: stall.Lint},
		{Name: directory.StaffingAnnex, Dated: true, builtin: directory.BuiltinStaffing, lint: colleague.Lint},
		{Name: bridge.Annex, Dated: true, builtin: bridge.Builtin, lint: bridge.Lint},
		{Name: inbox.Annex, Dated: true, builtin: inbox.Builtin, lint: inbox.Lint},
		{Name: retention.Annex, Dated: true, builtin: retention.Builtin, lint: retention.Lint},
		{Name: eligibility.Annex, Dated: true, builtin: eligibility.Builtin, lint: eligibility.Lint},
		{Name: common.Annex, builtin: common.Builtin, lint: setup.Lint},
		{Name: guarding.Annex, builtin: guarding.Builtin, lint: guarding.Lint},
		{Name: catalogue.MarksAnnex, builtin: catalogue.BuiltinMarks, lint: catalogue.LintMarks},
		{Name: law.Annex, builtin: law.Builtin, lint: law.Lint},
		{Name: release.Annex, builtin: release.Builtin, lint: release.Lint},
		{Name: reform.DepartmentsAnnex, builtin: noDepartments, lint: lintDepartments},
		{Name: guide.Annex, builtin: guide.Builtin, lint: guide.Lint},
		{Name: paperkind.Annex, Dated: true, builtin: paperkind.Builtin, lint: paperkind.Lint},
		{Name: search.Annex, builtin: search.Builtin, lint: search.Lint},
		{Name: front.Annex, builtin: front.Builtin, lint: front.Lint},
		{Name: branding.Annex, builtin: branding.Builtin, lint: branding.Lint},
		{Name: topic.Annex, Dated: true, builtin: topic.Builtin, lint: topic.Lint},
	}, slices.Concat(cardKinds(), fileKinds(), listKinds())...)
}

// InboxAt is the table by which a province takes all its procedures online, and an office receives those of the
// departments. The centre may be "".
func InboxAt(centre directory.OfficeCode) directory.Annex {
	return directory.Annex{Name: inbox.Annex, Body: inbox.Naming(centre, true)}
}

// AnnexNames lists their names.
func AnnexNames() string {
	var names []string
	for _, k := range AnnexKinds() {
		names = append(names, k.Name)
	}
	return strings.Join(names, ", ")
}

// AnnexKindOf finds one by its name.
func AnnexKindOf(name string) (AnnexKind, error) {
	for _, k := range AnnexKinds() {
		if k.Name == name {
			return k, nil
		}
	}
	if refresh.IsAnnex(name) {
		return AnnexKind{Name: name, builtin: refresh.Builtin, lint: refresh.Lint}, nil
	}
	if code, ok := resultdoc.ProcedureOf(name); ok {
		return resultKind(code), nil
	}
	return AnnexKind{}, fmt.Errorf("no configuration table is named %q; there are: %s", name, AnnexNames())
}

// BodyOn returns the body that holds on a date.
func (k AnnexKind) BodyOn(t catalogue.Tables, on directory.Date) []byte {
	if a, ok := directory.AnnexOn(t.Annexes, k.Name, on); ok {
		return a.Body
	}
	if k.builtin == nil {
		return builtinCards(k.Name, t, on)
	}
	return k.builtin()
}

// AnnexFile is an annex as an editor has written it.
type AnnexFile struct {
	directory.Annex
	Kind AnnexKind
	Path string
	// LeftOut are the rows of a workbook that are no tariffs, such as titles and totals.
	LeftOut catalogue.Omissions
	rows    map[string]catalogue.Place // of a workbook, by the path of a finding
	unread  []catalogue.Finding        // of its columns
}

// AnnexFindings lints each file as if all were published.
func AnnexFindings(files []AnnexFile, t catalogue.Tables) (found []catalogue.Finding) {
	t.Annexes = slices.Clone(t.Annexes)
	for _, f := range files {
		t.Annexes = append(t.Annexes, f.Annex)
	}
	for _, f := range files {
		t.On = f.From
		for _, x := range slices.Concat(f.unread, f.Kind.lint(f.Body, t)) {
			x.Place = cmp.Or(f.rows[x.Path], x.Place)
			x.Place.File = filepath.Base(f.Path)
			found = append(found, x)
		}
	}
	return found
}

// ReadAnnex reads the bytes of an annex, JSON or a workbook of tariffs.
func ReadAnnex(path string, b []byte) (f AnnexFile, err error) { return ReadAnnexAsking(path, b, nil) }

// ReadAnnexAsking is [ReadAnnex] with answers out of [catalogue.TariffChoices].
func ReadAnnexAsking(path string, b []byte, m *catalogue.Meanings) (f AnnexFile, err error) {
	if sheet.HasTariffs(b) {
		var table catalogue.TariffTable
		if b, table, err = sheet.ReadTariffsAsking(path, b, m); err != nil {
			return f, err
		}
		f.rows = table.Places
		f.unread = table.Unread
		f.LeftOut = table.LeftOut
	}
	if !catalogue.IsAnnex(b) {
		return f, fmt.Errorf(
			"%s is not a configuration table: give configuration tables and files of procedures in separate commands", path)
	}
	f.Path = path
	if f.Annex, err = catalogue.ReadAnnex(b); err == nil {
		f.Kind, err = AnnexKindOf(f.Name)
	}
	if err != nil {
		return f, fmt.Errorf("%s: %w", path, err)
	}
	return f, nil
}

// LabelRetention writes into each entry of an export the id of its class of retention.
func LabelRetention(c catalogue.Catalogue, t catalogue.Tables) { retention.Label(c.Entries, t) }

// CheckRetention adds a finding to each entry of a file that names another class than it has.
func CheckRetention(c catalogue.Catalogue, t catalogue.Tables) { retention.CheckLabels(c.Entries, t) }
