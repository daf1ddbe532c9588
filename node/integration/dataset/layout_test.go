package dataset

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/dossier/form"
	"motcua/node/testkit/formtest"
)

func TestOfficialFormsHaveNamesThatTellTheirColumnsApart(t *testing.T) {
	fields, numbered := fieldTables(khanhhoa.TwoTiers.Fields()), regexp.MustCompile(`_[2-9]$`)
	seen := map[string]bool{}
	for _, p := range khanhhoa.TwoTiers.Procedures() {
		if f, _ := form.Compile(p.Form); f.About().Source == "" {
			continue
		}
		s := subject{purpose: Register, layout: layOut(fields[p.Field], []directory.Procedure{p})}
		tables := []Table{s.formRow()}
		for _, c := range s.layout.children {
			tables = append(tables, s.childTable(c))
		}
		for _, r := range Dictionary(tables...).Rows {
			meaning := r[1] + " " + r[4]
			if seen[r[0]] || seen[meaning] || !plainName.MatchString(r[1]) || !plainName.MatchString(r[2]) ||
				numbered.MatchString(r[2]) || slices.Contains(r, "") {
				t.Errorf("%q", r[:5])
			}
			seen[r[0]], seen[meaning] = true, true
		}
	}
}

func TestStatisticsHaveNoTextOrDayOfGroupsAndRows(t *testing.T) {
	for _, p := range khanhhoa.TwoTiers.Procedures() {
		if p.Code != "1.013978" && p.Code != "1.000656" {
			continue
		}
		l := layOut("a", []directory.Procedure{p})
		answers, _ := l.form.Decode(formtest.Sample(l.form))
		for _, purpose := range Purposes() {
			s := subject{purpose: purpose, layout: l, answers: l.read(answers, nil)}
			sent, columnsAlone := fmt.Sprint(s.rows()), fmt.Sprint((&subject{purpose: purpose, layout: l}).rows())
			for id, typed := range s.answers.typed {
				f, _ := l.form.Field(id)
				personal := slices.Contains([]form.Kind{form.Text, form.TextArea, form.Date, form.Time}, f.Kind)
				if has := strings.Contains(sent, typed); len(typed) > 4 && personal && has != (purpose == Register) &&
					!strings.Contains(columnsAlone, typed) {
					t.Errorf("%s, %s: has %s, %q: %v", p.Code, purpose, id, typed, has)
				}
			}
			if !strings.Contains(sent, "22366") {
				t.Errorf("%s, %s: no commune", p.Code, purpose)
			}
		}
	}
}

// Rows of several versions share a table by the places of their values.
func TestTheMonthKeepsItsPlaceInALaterVersion(t *testing.T) {
	version := func(more string) directory.Procedure {
		return directory.Procedure{Code: "1.000001", Form: []byte(`{"type": "object", "additionalProperties": false,
			"properties": {"born": {"type": "string", "format": "date", "title": "Ngày sinh"}` + more + `}}`)}
	}
	l := layOut("a", []directory.Procedure{version(""), version(`, "name": {"type": "boolean", "title": "Tên"}`)})
	var got []string
	for _, q := range l.questions {
		got = append(got, q.column)
	}
	if want := []string{"ngay_sinh", "nam_sinh", "thang_sinh", "ten"}; !slices.Equal(got, want) {
		t.Errorf("%v, want %v", got, want)
	}
}

func TestOnlyARegisterLearnsOfHIV(t *testing.T) {
	all := khanhhoa.TwoTiers.Procedures()
	i := slices.IndexFunc(all, func(p directory.Procedure) bool { return p.Code == "1.001776" })
	l := layOut("a", all[i:i+1])
	for _, purpose := range Purposes() {
		s := subject{purpose: purpose, layout: l, answers: l.read([]byte(`{"group":"hiv"}`), nil)}
		if has := strings.Contains(fmt.Sprint(s.rows()), "HIV"); has != (purpose == Register) {
			t.Errorf("%s: %v", purpose, has)
		}
	}
}
