package console

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/backuppolicy"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/course"
	"motcua/directory/catalogue/law"
	"motcua/directory/catalogue/search"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/reform"
	"motcua/directory/release"
	"motcua/directory/settings"
	"motcua/node/account/entrypoint"
	"motcua/node/account/staff"
	"motcua/node/base/codelist"
	"motcua/node/casework/consultation"
	"motcua/node/casework/counter"
	"motcua/node/casework/inbox"
	"motcua/node/catalogue/branding"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/catalogue/refresh"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/catalogue/topic"
	"motcua/node/dossier/documentkind"
	"motcua/node/dossier/eligibility"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/resultkind"
	"motcua/node/dossier/terms"
	"motcua/node/dossier/terms/branch"
	"motcua/node/dossier/wizard"
	"motcua/node/integration/national/bridge"
	"motcua/node/office/config"
	"motcua/node/oversight/complaint"
	"motcua/node/oversight/escalation/stall"
	"motcua/node/oversight/statistics/goals"
	"motcua/node/result/certification/formula"
	"motcua/node/store/retention"
)

// AnnexKind is what editors know of the annexes of one name.
type AnnexKind struct {
	Name string
	// Dated is set where earlier days keep the annex that they had. Any other annex holds as soon as it is published,
	// and takes the room of the one before in editions.
	Dated bool
	// builtin returns the body that holds while none is published. It is nil for cards, which depend on the tables.
	builtin func() []byte
	lint    annexLint
}

// annexLint checks the body of an annex.
type annexLint = func(body []byte, t catalogue.Tables) []catalogue.Finding

// dated is the kind of an annex that earlier days keep.
func dated(name string, builtin func() []byte, lint annexLint) AnnexKind {
	return AnnexKind{Name: name, Dated: true, builtin: builtin, lint: lint}
}

// undated is the kind of an annex that holds as soon as it is published.
func undated(name string, builtin func() []byte, lint annexLint) AnnexKind {
	return AnnexKind{Name: name, builtin: builtin, lint: lint}
}

// annexIndex returns where the annex of a name stands, or -1.
func annexIndex(annexes []directory.Annex, name string) int {
	return slices.IndexFunc(annexes, func(a directory.Annex) bool { return a.Name == name })
}

// badAnnex is the finding that a place in an annex is wrong.
func badAnnex(path, why string) catalogue.Finding {
	return catalogue.Finding{Code: catalogue.BadAnnex, Path: path, Args: []string{why}}
}

// AnnexKinds are all there are, but for the procedures' result templates, and the readings of the Portal's records.
func AnnexKinds() []AnnexKind {
	return append([]AnnexKind{
		dated(tariff.Annex, tariff.Builtin, catalogue.LintTariffs),
		dated(course.Annex, course.Builtin, consultation.LintCourses),
		dated(terms.Annex, terms.Builtin, terms.Lint),
		dated(directory.BranchesAnnex, branch.Builtin, lintBranches),
		dated(printtemplate.AnnexName, printtemplate.Builtin, printtemplate.Lint),
		dated(resultkind.Annex, resultkind.Builtin, resultkind.Lint),
		dated(resulttemplate.Annex, resulttemplate.Builtin, resulttemplate.Lint),
		dated(formula.Annex, formula.Builtin, formula.Lint),
		dated(codelist.Annex, codelist.Builtin, lintLists),
		dated(counter.ChannelsAnnex, counter.BuiltinChannels, counter.LintChannels),
		dated(complaint.Annex, complaint.Builtin, complaint.Lint),
		dated(indicator.Annex, indicator.Builtin, indicator.Lint),
		dated(indicator.CertificationAnnex, indicator.BuiltinCertification, indicator.LintCertification),
		dated(goals.Annex, goals.Builtin, goals.Lint),
		dated(stall.Annex, stall.Builtin, stall.Lint),
		dated(directory.StaffingAnnex, directory.BuiltinStaffing, staff.Lint),
		dated(bridge.Annex, bridge.Builtin, bridge.Lint),
		dated(inbox.Annex, inbox.Builtin, inbox.Lint),
		dated(retention.Annex, retention.Builtin, retention.Lint),
		dated(eligibility.Annex, eligibility.Builtin, eligibility.Lint),
		undated(settings.Annex, settings.Builtin, config.Lint),
		undated(backuppolicy.Annex, backuppolicy.Builtin, backuppolicy.Lint),
		undated(catalogue.MarksAnnex, catalogue.BuiltinMarks, catalogue.LintMarks),
		undated(law.Annex, law.Builtin, law.Lint),
		undated(release.Annex, release.Builtin, release.Lint),
		undated(reform.DepartmentsAnnex, noDepartments, lintDepartments),
		undated(wizard.Annex, wizard.Builtin, wizard.Lint),
		dated(documentkind.Annex, documentkind.Builtin, documentkind.Lint),
		undated(search.Annex, search.Builtin, search.Lint),
		undated(entrypoint.Annex, entrypoint.Builtin, entrypoint.Lint),
		undated(branding.Annex, branding.Builtin, branding.Lint),
		dated(topic.Annex, topic.Builtin, topic.Lint),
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
		return undated(name, refresh.Builtin, refresh.Lint), nil
	}
	if code, ok := resulttemplate.ProcedureOf(name); ok {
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
	if spreadsheet.HasTariffs(b) {
		var table catalogue.TariffTable
		if b, table, err = spreadsheet.ReadTariffsAsking(path, b, m); err != nil {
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
