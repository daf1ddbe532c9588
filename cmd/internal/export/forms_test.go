//go:build e2e

package export

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/node/account/apikey"
	"motcua/node/dossier/form"
	"motcua/node/integration/dataset"
	"motcua/node/testkit/formtest"
	"motcua/node/testkit/officetest"
	"motcua/node/web/api"
)

// program calls the interface of an office.
type program struct {
	*officetest.Node
	handler http.Handler
	secret  string
}

func newProgram(n *officetest.Node) program {
	p := n.Province
	_, secret, err := n.Keys.Make(p.T.Context(), p.Admin(n.Code), apikey.Terms{
		Name: "Sổ", Purpose: "ghi sổ", Roles: apikey.Roles(), Personal: apikey.PersonalAll, Until: "2027-06-30",
	})
	must(p.T, err)
	return program{n, api.New(n.Office, nil, http.NotFoundHandler()), secret}
}

// call gets an address, or posts a body to it.
func (g program) call(path, body string) []byte {
	t, method := g.Province.T, "GET"
	t.Helper()
	if body != "" {
		method = "POST"
	}
	w := httptest.NewRecorder()
	r := httptest.NewRequestWithContext(t.Context(), method, api.Base+path, strings.NewReader(body))
	r.Header.Set("Authorization", "Bearer "+g.secret)
	r.Header.Set("Idempotency-Key", rand.Text())
	if g.handler.ServeHTTP(w, r); w.Code >= 300 {
		t.Fatalf("%s %s: %s", path, body, w.Body)
	}
	return w.Body.Bytes()
}

func (g program) submit(procedure, channel string, answers []byte) (id string) {
	g.Province.T.Helper()
	var state struct{ ID string }
	must(g.Province.T, json.Unmarshal(g.call("/dossiers", fmt.Sprintf(`{"procedure": %q, "channel": %q,
		"applicant": {"name": "Nguyễn Thị Hồng"}, "answers": %s}`, procedure, channel, answers)), &state))
	return state.ID
}

// stored has the rows of a database by table, each with its values by the meaning of their columns.
type stored map[string][]map[string]string

func readSQLite(t *testing.T, path string) stored {
	query := func(statement string) (rows []map[string]any) {
		d := json.NewDecoder(strings.NewReader(output(t, exec.Command("sqlite3", "-json", path, statement))))
		if d.More() {
			must(t, d.Decode(&rows))
		}
		return rows
	}
	meanings, out := map[string]map[string]string{}, stored{}
	for _, c := range query("SELECT bang, cot, y_nghia FROM tu_dien WHERE bang GLOB '*_[0-9]_[0-9]*'") {
		table := c["bang"].(string)
		if meanings[table] == nil {
			meanings[table] = map[string]string{}
		}
		meanings[table][c["cot"].(string)] = c["y_nghia"].(string)
	}
	for table, columns := range meanings {
		for _, r := range query("SELECT * FROM " + table + " ORDER BY 1") {
			row := map[string]string{"id": r[dataset.DossierColumn].(string)}
			for column, v := range r {
				if n, ok := v.(float64); ok {
					v = strconv.FormatFloat(n, 'f', -1, 64)
				}
				if v != nil {
					row[columns[column]] = v.(string)
				}
			}
			out[table] = append(out[table], row)
		}
	}
	return out
}

// has tells whether a row of the dossier has all these values.
func (s stored) has(want map[string]string) bool {
	for _, rows := range s {
		if slices.ContainsFunc(rows, func(row map[string]string) bool {
			for meaning, v := range want {
				if row[meaning] != v {
					return false
				}
			}
			return true
		}) {
			return true
		}
	}
	return false
}

// expected are the values of an answer, by the meanings of their columns.
func expected(q form.Field, typed string, code directory.Text) map[string]string {
	label := q.FullLabel().VI
	out := map[string]string{label: typed}
	switch q.Kind {
	case form.Boolean:
		out[label] = "1"
	case form.Number:
		out[label] = strings.Replace(typed, ",", ".", 1)
	case form.Date:
		out[label+" (năm)"] = typed[:4]
		if len(typed) < len(time.DateOnly) {
			out[label] = ""
		}
		if q.YearAlone && len(typed) > 4 {
			out[label+" (tháng)"] = strings.TrimPrefix(typed[5:7], "0")
		}
	case form.Listed:
		if out[label+" (mã)"] = code.VI; q.List == "communes" {
			out[label+" (tỉnh, thành phố)"], out[label+" (mã tỉnh, thành phố)"] = "Tỉnh Khánh Hòa", "56"
		}
	case form.Ticks:
		delete(out, label)
	}
	for _, o := range q.Options {
		if q.Kind == form.Ticks {
			out[label+": "+o.Label.VI] = strconv.Itoa(strings.Count(","+typed+",", ","+o.Value+","))
		} else if o.Value == typed {
			out[label] = o.Label.VI
		}
	}
	return out
}

// filing is a dossier with the answers that were sent for it.
type filing struct {
	id, procedure string
	form          *form.Form
	answers       []byte
}

var cellID = regexp.MustCompile(`^(.*)\.([0-9]+)\.(.*)$`)

// isIn checks that a database has each answer.
func (f filing) isIn(t *testing.T, db stored) {
	said := f.form.Say(f.answers)
	for id, typed := range f.form.Values(f.answers) {
		q, _ := f.form.Field(id)
		cell := cellID.FindStringSubmatch(id)
		if cell != nil {
			table, _ := f.form.Field(cell[1])
			q = table.Columns()[slices.IndexFunc(table.Columns(), func(c form.Field) bool { return c.ID == cell[3] })]
		}
		want := expected(q, typed, said[id+".code"])
		if want["id"] = f.id; cell != nil {
			want["Số thứ tự dòng trong tờ khai, từ 1"] = cell[2]
		}
		if declaration := q.Kind == form.Boolean && q.Required && q.Within.VI == ""; !declaration && !db.has(want) {
			t.Errorf("%s: %s is not in the database as %v", f.procedure, id, want)
		}
	}
}

func TestEveryFieldOfEveryFormReachesInterfaceEventsEvidenceAndDatabase(t *testing.T) {
	testenv.Need(t, "sqlite3")
	p := officetest.NewProvince(t).WithOfficialForms()
	p.Chart()
	g := newProgram(p.Offices[commune])
	var all []filing
	for _, x := range p.Procedures {
		f := officetest.MustOf(g.FormOf(x))
		for _, values := range formtest.Samples(f) {
			answers, problems := f.Decode(values)
			channel := "assisted"
			if len(problems) > 0 && f.About().Source == "" { // made-up answers need not keep the rules of every sketch
				answers, _ = f.Take(f.Values(answers), false)
				channel = "in_person"
			}
			all = append(all, filing{g.submit(x.Code, channel, answers), x.Code, f, answers})
		}
	}
	path, told := t.TempDir()+"/a.db", g.toldAnswers()
	exported(g.Node, path, register)
	db := readSQLite(t, path)
	for _, f := range all {
		var read struct{ Answers json.RawMessage }
		must(t, json.Unmarshal(g.call("/dossiers/"+f.id, ""), &read))
		if !bytes.Equal(read.Answers, f.answers) || !bytes.Equal(told[f.id], f.answers) {
			t.Errorf("%s: sent %s\nread %s\ntold %s", f.procedure, f.answers, read.Answers, told[f.id])
		}
		if !bytes.Contains(g.call("/dossiers/"+f.id+"/evidence", ""), f.answers) {
			t.Errorf("%s: the evidence lacks the answers", f.procedure)
		}
		f.isIn(t, db)
	}
	if len(all) < 100 {
		t.Errorf("only %d dossiers", len(all))
	}
}

// toldAnswers are those of the events, by dossier.
func (g program) toldAnswers() map[string][]byte {
	out := map[string][]byte{}
	for after, more := "0", true; more; {
		var page struct {
			Items []struct {
				Subject string
				Data    struct{ Answers json.RawMessage }
			}
			Next string
			More bool
		}
		must(g.Province.T, json.Unmarshal(g.call("/events?after="+after, ""), &page))
		for _, e := range page.Items {
			out[e.Subject] = e.Data.Answers
		}
		after, more = page.Next, page.More
	}
	return out
}

const businessLines = "ho_tich_nganh_nghe_kinh_doanh_1_001612_dong"

// testRows removes rows at the office that answers for a dossier, while another office still has them.
func testRows(t *testing.T, p *officetest.Province, db testDB, export func(directory.OfficeCode)) {
	g := newProgram(p.Offices[commune])
	at := "/dossiers/" + g.submit(officetest.HouseholdBusiness, "in_person",
		[]byte(`{"lines": [{"name": "Phở", "main": true, "code": "5610"}, {"name": "Nước"}, {"name": "Bánh"}]}`))
	g.call(at+"/step", `{"step": "check"}`)
	g.call(at+"/forward", `{}`)
	p.Carry()
	const query = "SELECT thu_tu, ten_nganh, nguon FROM " + businessLines + " ORDER BY 1"
	export(district)
	db.expect(query, "1|Phở|H32.568\n2|Nước|H32.568\n3|Bánh|H32.568")

	p.Cut[district] = true
	g.call(at+"/rectify", `{"reason": "nhầm", "answers": {"lines": [{"name": "Bánh", "main": true, "code": "1071"}]}}`)
	export(commune)
	db.expect(query, "1|Bánh|H32.22327")
	db.ask("UPDATE dong_bo SET vi_tri = '' WHERE nguon = 'H32.568'") // it sends all that it has again
	export(district)
	db.expect(query, "1|Bánh|H32.22327")

	g.call(at+"/rectify", `{"reason": "nhầm", "answers": {"lines": []}}`)
	export(commune)
	db.expect(query, "")
}
