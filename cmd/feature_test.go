package cmd

import (
	"go/ast"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const features = "node/web/pages"

// namesBefore lists the packages whose function is called in a file, in the order of the calls.
func namesBefore(t *testing.T, file, function string) (out []string) {
	t.Helper()
	b, err := os.ReadFile(filepath.Join("..", file))
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range regexp.MustCompile(`(\w+)\.`+function+`\(`).FindAllSubmatch(b, -1) {
		out = append(out, string(m[1]))
	}
	return out
}

func TestAFeatureImportsOnlyThoseBeforeIt(t *testing.T) {
	order := namesBefore(t, "node/web/web.go", "Mount")
	for _, s := range house(t) {
		own := -1 // the site and the libraries come before all features
		switch {
		case path.Dir(s.dir) == features:
			if own = slices.Index(order, path.Base(s.dir)); own < 0 {
				t.Errorf("%s is not mounted: call its Mount in node/web/web.go", s.path)
				continue
			}
		case s.dir == "node/web", s.dir == "node/web/storybook", within(s.dir, "cmd"):
			continue
		}
		for _, imp := range s.imports() {
			if name, ok := strings.CutPrefix(imp, "motcua/"+features+"/"); ok && slices.Index(order, name) > own {
				t.Errorf("%s imports the later feature %s: offer a slot, and let that feature fill it", s.path, name)
			}
		}
	}
}

func TestTheSamplesOfEveryFeatureAreShown(t *testing.T) {
	shown := namesBefore(t, "node/web/storybook/sample.go", "Samples")
	for _, s := range house(t) {
		has := slices.ContainsFunc(s.file.Decls, func(d ast.Decl) bool {
			f, ok := d.(*ast.FuncDecl)
			return ok && f.Name.Name == "Samples"
		})
		if has && path.Dir(s.dir) == features && !slices.Contains(shown, path.Base(s.dir)) {
			t.Errorf("nobody sees the samples of %s: call them in node/web/storybook/sample.go", s.dir)
		}
	}
}

// structsOfPages are the structs of the site and of the features, by "FOLDER.NAME". The data of a page are left out.
func structsOfPages(t *testing.T) map[string]*ast.StructType {
	all, pages := map[string]*ast.StructType{}, []string{}
	for _, s := range house(t) {
		if s.test || !within(s.dir, features, "node/web/site") {
			continue
		}
		ast.Inspect(s.file, func(n ast.Node) bool {
			if spec, ok := n.(*ast.TypeSpec); ok {
				if fields, ok := spec.Type.(*ast.StructType); ok {
					all[s.typeName(spec.Name)] = fields
				}
			}
			if f, ok := n.(*ast.FuncDecl); ok && f.Name.Name == "PageFile" {
				pages = append(pages, s.typeName(f.Recv.List[0].Type))
			}
			return true
		})
	}
	for _, name := range pages {
		delete(all, name)
	}
	if len(all) < 100 {
		t.Fatalf("found only %d structs", len(all))
	}
	return all
}

// A field that Mount forgets compiles, and fails only on the page that uses it. Handlers are named …Pages or …Acts.
func TestEveryTopicHasWhatItNeedsAndNotTheWholeOffice(t *testing.T) {
	structs, handlers, made := structsOfPages(t), regexp.MustCompile(`(Pages|Acts)$`), 0
	for _, s := range house(t) {
		ast.Inspect(s.file, func(n ast.Node) bool {
			value, ok := n.(*ast.CompositeLit)
			if !ok || s.test {
				return true
			}
			name := s.typeName(value.Type)
			if structs[name] == nil || !handlers.MatchString(name) {
				return true
			}
			made++
			for _, f := range structs[name].Fields.List {
				if whole := s.typeName(f.Type); whole == "node/office.Office" || whole == "node/web/site.Host" {
					t.Errorf("%s has a %s, which reaches everything: give it the parts that it needs", name, whole)
				}
				for _, field := range f.Names {
					if mayBeNil(f.Type) && !sets(value, field.Name) {
						t.Errorf("%s leaves %s.%s nil", s.path, path.Base(name), field.Name)
					}
				}
			}
			return true
		})
	}
	if made < 40 {
		t.Fatalf("found only %d handlers", made)
	}
}

func mayBeNil(kind ast.Expr) bool {
	switch kind := kind.(type) {
	case *ast.StarExpr, *ast.FuncType, *ast.InterfaceType, *ast.MapType:
		return true
	case *ast.SelectorExpr: // the interfaces of site.Node
		return regexp.MustCompile(`^(Edition|\w+Tables|Signer|Line|Sticks)$`).MatchString(kind.Sel.Name)
	}
	return false
}

func sets(value *ast.CompositeLit, field string) bool {
	return slices.ContainsFunc(value.Elts, func(e ast.Expr) bool {
		pair, keyed := e.(*ast.KeyValueExpr)
		return !keyed || pair.Key.(*ast.Ident).Name == field
	})
}
