package api

import (
	"fmt"
	"io"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"golang.org/x/text/unicode/norm"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/document/scan"
	"motcua/node/dossier/form"
	ot "motcua/node/testkit/officetest"
	"motcua/node/testkit/papertest"
)

// withCatalogue is a province that also has the procedures of the demo.
func withCatalogue(t *testing.T) *ot.Province {
	p := ot.NewProvince(t)
	p.Procedures = slices.DeleteFunc(khanhhoa.Procedures(), func(p directory.Procedure) bool {
		return p.Code == "1.001776"
	})
	return p
}

func TestAFaultIsNamedWithItsPlace(t *testing.T) {
	g := newProgram(ot.NewProvince(t), ot.Commune)
	for _, c := range []struct{ old, instead, pointer string }{
		{`"1.001776"`, `1.001776`, "/procedure"},
		{`"1.001776"`, `"9.999999"`, "/procedure"},
		{`"channel"`, `"Channel"`, "/Channel"},
		{`"in_person"`, `"online"`, "/channel"},
		{`"in_person"`, `null`, "/channel"},
		{`"in_person"`, `"postal", "channel": "in_person"`, "/channel"},
		{`"056199000001"`, `"56199000001"`, "/applicant/identity"},
		{`"reason"`, `"raeson"`, "/answers/raeson"},
		{`"tuổi cao"`, `85`, "/answers/reason"},
		{`tuổi cao`, strings.Repeat("a", 201), "/answers/reason"},
		{`"in_person", "answers": {"reason": "tuổi cao"}`, `"assisted"`, "/answers/reason"},
		{`"answers"`, `"papers": [{"requirement": "x", ` + g.file(somePDF) + `}], "answers"`, "/papers/0/requirement"},
		{`"answers"`, `"papers": [{"name": "x", "upload": "x"}], "answers"`, "/papers/0/upload"},
		{`Ánh`, "\xc1nh", ""},
		{`{`, `{}{`, ""},
	} {
		g.post("/dossiers", strings.Replace(allowance+"}", c.old, c.instead, 1)).is(400, "errors.0.pointer", c.pointer)
	}
	for _, query := range []string{
		"limit=0", "limit=201", "limit=ten", "limit=1&limit=2", "lst=work", "list=all", "cursor=x", "cursor=x&q=anh",
		"overdue=yes", "q=%ff", "q=anh&list=work", "actionable=true",
	} {
		name, _, _ := strings.Cut(query, "=")
		g.get("/dossiers?"+query).is(400, "errors.0.pointer", name)
	}
	g.post("/dossiers", strings.Repeat(" ", maxBody+1)).is(413)
	g.post("/files", "MZ program").is(415, "code", "file_kind")
	g.get("/dossiers/nothing").is(404, "code", "not_found")
	g.get("/nothing").is(404, "code", "no_operation")
	if allow := g.do("DELETE", "/dossiers", "").is(405).Header().Get("Allow"); allow != "GET, POST" {
		t.Errorf("Allow: %s", allow)
	}
	g.get("/dossiers").is(200, "total", "0")
}

func TestUncleanInputIsStoredAsCleanInput(t *testing.T) {
	g := newProgram(ot.NewProvince(t), ot.Commune)
	unclean := strings.NewReplacer("0901234567", "+84 901 234 567", "Thị ", "Thị\u00a0 \u200b", "cao", "cao ")
	body := "\uFEFF" + norm.NFD.String(unclean.Replace(allowance)) + `, "papers": null}`
	clean := g.get(g.submitted())
	g.get("/dossiers/"+g.post("/dossiers", body).is(201).at("id")).
		is(200, "applicant", clean.at("applicant"), "answers", clean.at("answers"))
}

func TestANumberIsNeverMisread(t *testing.T) {
	f := ot.MustOf(form.Compile([]byte(`{"$schema": "https://json-schema.org/draft/2020-12/schema", "type": "object",
		"additionalProperties": false, "properties": {
		"area": {"type": "number", "multipleOf": 0.01, "minimum": 0, "maximum": 9999,
			"x-order": 1, "x-label": {"vi": "a", "en": "a"}},
		"count": {"type": "integer", "minimum": 0, "maximum": 9999, "x-order": 2, "x-label": {"vi": "b", "en": "b"}},
		"sure": {"type": "boolean", "x-order": 3, "x-label": {"vi": "c", "en": "c"}}}}`)))
	c := &call{r: httptest.NewRequest("POST", "/", nil)}
	for given, want := range map[string]string{
		`{"area": 1.250}`: `{"area":1.25}`, `{"area": 1e3, "count": 2.0}`: `{"area":1000,"count":2}`,
		`{"sure": false, "area": null}`: `{"sure":false}`, `{"area": 1.255}`: "", `{"count": 1.255}`: "",
		`{"area": "1.250"}`: "", `{"sure": "yes"}`: "", `{"count": 1e999}`: "", `{"count": 9007199254740993}`: "",
	} {
		if got, err := cleanAnswers(c, f, []byte(given), false); (err != nil) != (want == "") ||
			err == nil && string(got) != want {
			t.Errorf("%s: %s, %v; want %s", given, got, err, want)
		}
	}
}

func TestAnUploadIsWholeAndWaitsForItsAct(t *testing.T) {
	g := newProgram(ot.NewProvince(t), ot.Commune)
	half := io.MultiReader(strings.NewReader(strings.Repeat(somePDF, 6000)), iotest.ErrReader(io.ErrUnexpectedEOF))
	r, w := httptest.NewRequest("POST", Base+"/files", half), httptest.NewRecorder()
	r.Header.Set("Authorization", "Bearer "+g.secret)
	g.handler.ServeHTTP(w, r)
	reply{w, t, r.Pattern}.is(400, "code", "invalid")

	body := allowance + fmt.Sprintf(`, "papers": [{%s}, {"requirement": "form", %[1]s}]}`, g.file(somePDF))
	ot.MustOf(g.node.Blobs.Sweep(t.Context(), time.Now().Add(time.Hour), func(digest.Digest) (bool, error) {
		return false, nil
	}))
	g.post("/dossiers", body).is(400, "code", "upload_unknown")
	g.file(somePDF)
	d := g.get("/dossiers/"+g.post("/dossiers", body).is(201).at("id")).is(200, "papers.1.available", "true")
	if d.at("papers.0.id") == d.at("papers.1.id") {
		t.Error("two papers have one id")
	}
}

func TestCursorsGiveEverythingOnce(t *testing.T) {
	g := newProgram(withCatalogue(t), ot.Commune)
	for range 7 {
		g.post("/dossiers", allowance+"}").is(201)
	}
	g.post("/dossiers", `{"procedure": "1.012812", "channel": "postal", "applicant": {"name": "B"}}`).is(201)
	for list, want := range map[string]int{
		"/dossiers?": 8, "/dossiers?list=work&procedure=1.001776&": 7, "/dossiers?q=nguyen+anh&": 7,
		"/procedures?": len(khanhhoa.Procedures()),
	} {
		var codes []string
		for cursor := ""; cursor != "" || codes == nil; {
			page := g.get(list+"limit=3&cursor="+cursor).is(200, "total", fmt.Sprint(want), "items.3", "")
			codes = append(codes, page.at("items.0.code"), page.at("items.1.code"), page.at("items.2.code"))
			cursor = page.at("next_cursor")
		}
		codes = strings.Fields(strings.Join(codes, " "))
		if slices.Sort(codes); len(codes) != want || len(slices.Compact(codes)) != want {
			t.Errorf("%s gives %v, want %d", list, codes, want)
		}
	}
	for _, p := range g.node.Province.Procedures {
		g.get("/procedures/"+p.Code).is(200, "name.vi", p.Name.VI, "form.type", "object")
	}
	g.get("/procedures/1.001776?version=9").is(404)
}

func TestAFileThatNobodyCanOpenIsRefusedWithItsReason(t *testing.T) {
	g := newProgram(ot.NewProvince(t), ot.Commune)
	reasons := map[error]string{
		scan.ErrCutShort: "end is missing", scan.ErrUnreadable: "damaged", scan.ErrLocked: "password",
		scan.ErrTooLarge: "too many pixels",
	}
	for _, p := range papertest.Papers() {
		answer := g.post("/files", string(p.Bytes))
		if p.Want == nil {
			answer.is(201)
		} else if said := answer.is(415, "code", "file_kind").Body.String(); !strings.Contains(said, reasons[p.Want]) {
			t.Errorf("%s: %s", p.Name, said)
		}
	}
}
