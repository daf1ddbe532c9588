package api

import (
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/golden"
	ot "motcua/node/testkit/officetest"
)

func TestTheDocumentIsThatOfTheCode(t *testing.T) {
	const path = "../../../deploy/openapi.json"
	g := newProgram(ot.NewProvince(t), ot.Commune)
	served := g.raw("GET", "/openapi.json", "", "Authorization", "").is(200, "openapi", "3.1.0").Body.Bytes()
	golden.Generated(t, path, served) // a change may only add
}

func TestTheExamplesFitTheirSchemas(t *testing.T) {
	g := newProgram(ot.NewProvince(t), ot.Commune)
	unseen := readExamples()
	var walk func(pointer, operation string, v any)
	walk = func(pointer, operation string, v any) {
		o, _ := v.(object)
		if id, ok := o["operationId"].(string); ok {
			operation = id
		}
		if o["example"] != nil {
			g.holds(pointer, ot.MustOf(json.Marshal(o["example"])))
			delete(unseen, operation)
		}
		for name, inner := range o {
			walk(pointer+"/"+escaped(name), operation, inner)
		}
	}
	walk("/paths", "", g.paths)
	if len(unseen) > 0 {
		t.Errorf("examples that the document lacks: %v", unseen)
	}
}

func TestTheDocumentListsEveryCode(t *testing.T) {
	document := newProgram(ot.NewProvince(t), ot.Commune).raw("GET", "/openapi.json", "")
	for _, x := range []struct{ schema, folder, form string }{
		{"ProblemCode", ".", `refuse\([\w.]+,\s+"(\w+)"`},
		{"RuleCode", "../..", `Rule(?:Code += |\{\s*Code: )"(\w+)"`},
	} {
		listed := strings.Fields(strings.Trim(document.at("components.schemas."+x.schema+".enum"), "[]"))
		form := regexp.MustCompile(x.form)
		ot.Must(t, filepath.WalkDir(x.folder, func(path string, _ fs.DirEntry, err error) error {
			if !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
				return err
			}
			for _, m := range form.FindAllSubmatch(ot.MustOf(os.ReadFile(path)), -1) {
				if !slices.Contains(listed, string(m[1])) {
					t.Errorf("%s lacks %s of %s: add it in values.go", x.schema, m[1], path)
				}
			}
			return err
		}))
	}
	document.is(200, "components.schemas.EventType.enum.0", "vn.motcua.dossier.accepted")
}
