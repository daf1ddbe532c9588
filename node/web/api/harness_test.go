package api

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/account/apikey"
	"motcua/node/testkit/officetest"
)

// program is a client with a key. It holds each answer, and each body that was taken, to the OpenAPI document.
type program struct {
	t       *testing.T
	node    *officetest.Node
	handler http.Handler
	key     apikey.Key
	secret  string
	*description
}

// newProgram makes a key that may do all but decide. The changes narrow it.
func newProgram(p *officetest.Province, at directory.OfficeCode, changes ...func(*apikey.Terms)) *program {
	p.T.Helper()
	terms := apikey.Terms{
		Name: "Sổ trợ cấp", Purpose: "ghi sổ", Roles: apikey.Roles(), Personal: apikey.PersonalAll, Until: "2027-06-30",
	}
	for _, change := range changes {
		change(&terms)
	}
	g := &program{t: p.T, node: p.Offices[at]}
	var err error
	g.key, g.secret, err = g.node.Keys.Make(p.T.Context(), p.Admin(at), terms)
	officetest.Must(p.T, err)
	g.connect()
	g.description = descriptionOf(p.T, g.raw("GET", "/openapi.json", "").Body.String())
	return g
}

// description is a parsed OpenAPI document. Tests share it, so that each of its schemas is compiled once.
type description struct {
	paths   object
	schemas *jsonschema.Compiler
}

var (
	descriptions   = map[string]*description{} // by their text
	descriptionsMu sync.Mutex                  // also guards their compilers
)

func descriptionOf(t *testing.T, text string) *description {
	descriptionsMu.Lock()
	defer descriptionsMu.Unlock()

	if descriptions[text] == nil {
		document := officetest.MustOf(jsonschema.UnmarshalJSON(strings.NewReader(text)))
		closeObjects(document)

		d := &description{paths: document.(object)["paths"].(object), schemas: jsonschema.NewCompiler()}
		d.schemas.AssertFormat()
		officetest.Must(t, d.schemas.AddResource("urn:document", document))
		descriptions[text] = d
	}
	return descriptions[text]
}

func (d *description) schemaOf(content string) (*jsonschema.Schema, error) {
	descriptionsMu.Lock()
	defer descriptionsMu.Unlock()
	return d.schemas.Compile("urn:document#" + content + "/schema")
}

// closeObjects makes a member that the document does not describe a fault.
func closeObjects(v any) {
	o, _ := v.(object)
	for _, inner := range o {
		closeObjects(inner)
	}
	if o["type"] == "object" && o["properties"] != nil {
		o["additionalProperties"] = false
	}
}

// connect makes the handler, anew after a restart of the node.
func (g *program) connect() {
	all := func(directory.Date, string, string) []directory.Procedure { return khanhhoa.Procedures() }
	g.handler = New(g.node.Office, all, http.NotFoundHandler())
}

// mandated gives the key the mandate of the office's signatory.
func (g *program) mandated() *program {
	g.t.Helper()
	signatory := g.node.Province.Officer(g.node.Code)
	g.node.Accounts.RefreshStaff(g.t.Context())
	officetest.Must(g.t, g.node.Keys.GiveMandate(g.t.Context(), signatory, g.key.ID, "12/QĐ-UBND"))
	return g
}

// reply is an answer of the interface.
type reply struct {
	*httptest.ResponseRecorder
	t       *testing.T
	pattern string
}

// raw sends a request and checks nothing. Headers are names and values.
func (g *program) raw(method, path, body string, headers ...string) reply {
	r := httptest.NewRequestWithContext(g.t.Context(), method, Base+path, strings.NewReader(body))
	r.Header.Set("Authorization", "Bearer "+g.secret)
	r.Header.Set(tokenHeader, rand.Text())
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	w := httptest.NewRecorder()
	g.handler.ServeHTTP(w, r)
	return reply{w, g.t, r.Pattern}
}

func (g *program) do(method, path, body string, headers ...string) reply {
	g.t.Helper()
	r := g.raw(method, path, body, headers...)
	mediaType := r.Header().Get("Content-Type")
	_, route, _ := strings.Cut(r.pattern, Base)
	op := "/paths/" + escaped(route) + "/" + strings.ToLower(method)
	switch {
	case r.Code >= 400:
		g.holds("/components/responses/Failure/content/"+escaped(mediaType), r.Body.Bytes())
	case mediaType == jsonType:
		g.holds(fmt.Sprint(op, "/responses/", r.Code, "/content/", escaped(jsonType)), r.Body.Bytes())
		if strings.HasPrefix(body, "{") {
			g.holds(op+"/requestBody/content/"+escaped(jsonType), []byte(body))
		}
	}
	return r
}

func escaped(s string) string { return url.PathEscape(strings.ReplaceAll(s, "/", "~1")) }

func (g *program) holds(content string, text []byte) {
	g.t.Helper()
	s, err := g.schemaOf(content)
	if err == nil {
		err = s.Validate(officetest.MustOf(jsonschema.UnmarshalJSON(bytes.NewReader(text))))
	}
	if err != nil {
		g.t.Fatalf("the document does not describe %s: %v", text, err)
	}
}

func (g *program) get(path string) reply { g.t.Helper(); return g.do("GET", path, "") }

func (g *program) post(path, body string, headers ...string) reply {
	g.t.Helper()
	return g.do("POST", path, body, headers...)
}

// at is the value at a path like "items.0.code", "" for none.
func (r reply) at(path string) string {
	var v any
	in := json.NewDecoder(bytes.NewReader(r.Body.Bytes()))
	in.UseNumber()
	officetest.Must(r.t, in.Decode(&v))
	for name := range strings.SplitSeq(path, ".") {
		members, _ := v.(object)
		list, _ := v.([]any)
		v = members[name]
		if i, err := strconv.Atoi(name); err == nil && i < len(list) {
			v = list[i]
		}
	}
	if v == nil {
		return ""
	}
	return fmt.Sprint(v)
}

// is asserts the status, and values by their paths.
func (r reply) is(status int, values ...string) reply {
	r.t.Helper()
	if r.Code != status {
		r.t.Fatalf("%s: status %d, want %d: %s", r.pattern, r.Code, status, r.Body)
	}
	for i := 0; i < len(values); i += 2 {
		if got := r.at(values[i]); got != values[i+1] {
			r.t.Errorf("%s: %s is %q, want %q: %s", r.pattern, values[i], got, values[i+1], r.Body)
		}
	}
	return r
}

const (
	somePDF   = "%PDF-1.4 tờ khai"
	allowance = `{"procedure": "1.001776", "channel": "in_person", "answers": {"reason": "tuổi cao"}, "applicant":
		{"name": "Nguyễn Thị Ánh", "identity": "056199000001", "phone": "0901234567", "address": "Thôn Đông"}`
)

// file uploads a file and returns the members that name it.
func (g *program) file(content string) string {
	g.t.Helper()
	return fmt.Sprintf(`"upload": %q, "name": "của Ánh.pdf"`, g.post("/files", content).is(201).at("upload"))
}

// submitted hands in a dossier with one paper and returns its address.
func (g *program) submitted() string {
	g.t.Helper()
	body := allowance + `, "papers": [{"requirement": "form", ` + g.file(somePDF) + `}]}`
	return "/dossiers/" + g.post("/dossiers", body).is(201).at("id")
}
