package provincecmd

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"motcua/cmd/internal/builtin"
	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/directory/normalize"
	"motcua/node/integration/migrate"
	"motcua/node/integration/national/bridge"
)

// ProvinceHelp describes the flag --province.
const ProvinceHelp = `"Khánh Hòa" with the National Portal's codes, or a ` + "`spreadsheet` of a province's offices"

// IsKhanhHoa tells whether a value of --province names the built-in province.
func IsKhanhHoa(province string) bool {
	return slices.Contains([]string{"khanhhoa", "tinhkhanhhoa", "h32", "56"},
		strings.NewReplacer(" ", "", "-", "").Replace(normalize.Fold(province)))
}

// ProvinceOffices returns the offices that a value of --province names, the province's own first. Of a file, it
// prints what it has understood, what is wrong, and its questions.
func ProvinceOffices(std cli.Stdio, province string, answers *Answers) ([]directory.Office, error) {
	if IsKhanhHoa(province) {
		return khanhhoa.NationalOffices(), nil
	}
	if _, err := os.Stat(province); err != nil {
		return nil, cli.Errorf(
			"%q is no file: give Khánh Hòa, or a spreadsheet with the columns Mã cơ quan and Tên cơ quan", province)
	}

	file, err := FileStart(province, spreadsheet.MaxPacked+1)
	if err != nil {
		return nil, err
	}

	var found migrate.Founded
	err = answers.Read("founding", migrate.FoundingChoices(), func(m *catalogue.Meanings) (err error) {
		found, err = migrate.FoundingAsking(filepath.Base(province), file, khanhhoa.ReformDay, m)
		printFounded(std, &found)
		return err
	})
	if err != nil {
		return nil, err
	}
	if found.Report.Errors() > 0 {
		return nil, cli.Errorf("the list of offices has errors: %d; nothing has changed", found.Report.Errors())
	}

	if lacking := khanhhoa.ProvinceOf(found.Open).Lacking(); len(lacking) > 0 {
		return nil, cli.Errorf("the procedures need offices that the list lacks; add %s", strings.Join(lacking, "; "))
	}
	return found.Open, nil
}

// printFounded lists each office with its level and status, and then the findings. All goes to standard error, which
// leaves standard output to the command's result.
func printFounded(std cli.Stdio, found *migrate.Founded) {
	levels := map[directory.LevelID]error{
		"province": cli.Errorf("province"), "department": cli.Errorf("department"), "commune": cli.Errorf("commune"),
		"": cli.Errorf("level unknown"),
	}
	w := cli.Columns(std.Err)
	list := func(offices []directory.Office, status error) {
		for _, o := range offices {
			level := std.Lang.Translate(levels[o.Level])
			fmt.Fprintf(w, "%s\t%v\t%v\t%s\n", o.Code, level, std.Lang.Translate(status), o.Names[0].Text.VI)
		}
	}
	list(found.Open, cli.Errorf("open"))
	list(found.Closed, cli.Errorf("closed, left out"))
	w.Flush()

	lang := string(std.Lang)
	for _, f := range found.Report.Findings {
		column := strings.TrimPrefix("["+f.Column.In(lang)+"] ", "[] ")
		fmt.Fprintf(std.Err, "%s: %s%s\n", f.Place, column, f.Message.In(lang))
	}
}

// isFounding tells whether a directory has published nothing but some of the listed offices.
func isFounding(published, listed []directory.Office) bool {
	for _, o := range published {
		if !slices.ContainsFunc(listed, func(l directory.Office) bool { return l.Code == o.Code && l.Unit == o.Unit }) {
			return false
		}
	}
	return true
}

// NationalCodes leads each listed code to the open office of the same unit or name, if that has another code.
func NationalCodes(t catalogue.Tables, listed []directory.Office) map[directory.OfficeCode]directory.OfficeCode {
	key := func(o directory.Office) string {
		if o.Unit != "" {
			return o.Unit
		}
		return strings.TrimSuffix(normalize.Fold(o.NameOn(t.On).VI), " "+normalize.Fold(listed[0].Place.VI))
	}
	open := map[string]directory.OfficeCode{}
	for _, o := range t.Offices {
		if o.Valid.Contains(t.On) {
			open[key(o)] = o.Code
		}
	}

	codes := map[directory.OfficeCode]directory.OfficeCode{}
	for _, l := range listed {
		if own := open[key(l)]; own != "" && own != l.Code {
			codes[l.Code] = own
		}
	}
	return codes
}

// WithNationalCodes adds codes to the tables of the bridge, whether they are published or among the next ones.
// What the province has entered for a code or an office stays.
func WithNationalCodes(
	next, published []directory.Annex, codes map[directory.OfficeCode]directory.OfficeCode,
) ([]directory.Annex, error) {
	for _, a := range published {
		replaced := slices.ContainsFunc(next, func(n directory.Annex) bool { return n.Name == a.Name && n.From == a.From })
		if a.Name == bridge.Annex && !replaced {
			next = slices.Insert(next, 0, a)
		}
	}

	for i, a := range next {
		if a.Name != bridge.Annex {
			continue
		}
		var terms bridge.Terms
		if err := json.Unmarshal(a.Body, &terms); err != nil {
			return nil, cli.Errorf("%s: %w", a.Name, err)
		}

		all := maps.Clone(codes)
		entered := slices.Collect(maps.Values(terms.Codes))
		maps.DeleteFunc(all, func(_, own directory.OfficeCode) bool { return slices.Contains(entered, own) })
		maps.Copy(all, terms.Codes)
		terms.Codes = all
		next[i].Body, _ = json.Marshal(terms) // it holds only texts
	}
	return next, nil
}

// provinceUpdate is [Editor.embeddedUpdate] with any --province. An empty directory gets the listed offices. One that
// has its offices keeps their codes, and its bridge learns the listed ones.
func (e *Editor) provinceUpdate(
	std cli.Stdio, have catalogue.Tables, from directory.Date,
) (u builtin.Update, err error) {
	if e.province == "" {
		return e.embeddedUpdate(std, have, from)
	}

	if *e.state != khanhhoa.TwoTiers {
		return u, cli.Usagef("%s: --province needs --state 2025", e.C.Name)
	}
	listed, err := ProvinceOffices(std, e.province, e.answers)
	if err != nil {
		return u, cli.Usagef("--province: %w", err)
	}

	if len(have.Procedures) == 0 && isFounding(have.Offices, listed) {
		have.Offices = listed
		u, err = e.embeddedUpdate(std, have, from)
		u.Offices = listed
		return u, err
	}
	if !slices.ContainsFunc(have.Offices, func(o directory.Office) bool { return o.Code == listed[0].Code }) {
		return u, cli.Usagef("--province: these are the offices of another province, %s", listed[0].Code)
	}

	codes := NationalCodes(have, listed)
	if u, err = e.embeddedUpdate(std, have, from); err != nil || len(codes) == 0 {
		return u, err
	}
	std.Lang.Sayf(std.Err, "The offices keep their codes. The bridge gets the national codes of %d.", len(codes))
	u.Annexes, err = WithNationalCodes(u.Annexes, have.Annexes, codes)
	return u, err
}
