package cmd

import (
	"go/ast"
	"go/build"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"motcua/cmd/internal/version"
)

const (
	manualFolder      = "deploy/manual/"
	manualIndex       = manualFolder + "README.md"
	measuringPage     = manualFolder + "reference/measuring.md"
	compatibilityPage = manualFolder + "reference/compatibility.md"
	changelogPage     = manualFolder + "changelog.md"
)

// manualPages lists the pages of the manual, without its index.
func manualPages(t *testing.T) []string {
	t.Helper()
	return append(globTop(t, manualFolder+"*/*.md"), changelogPage)
}

func TestLinksLeadSomewhere(t *testing.T) {
	for _, page := range slices.Concat(entryPages(t), []string{manualIndex}, manualPages(t)) {
		for _, link := range captures(`\]\(([^):]+)\)`, readTop(t, page)) {
			file, heading, _ := strings.Cut(link, "#")
			to := page
			if file != "" {
				to = path.Join(path.Dir(page), file)
			}
			if _, err := os.Stat("../" + to); err != nil {
				t.Errorf("%s links to %s, which is not there", page, link)
			} else if heading != "" && !slices.Contains(anchors(readTop(t, to)), heading) {
				t.Errorf("%s links to %s, but %s has no such heading", page, link, to)
			}
		}
	}
}

// anchors names the headings of a page as GitHub does.
func anchors(text string) (out []string) {
	signs := regexp.MustCompile(`[^\pL\pN _-]`)
	for _, heading := range captures(`(?m)^#+ (.*)`, text) {
		out = append(out, strings.ReplaceAll(signs.ReplaceAllString(strings.ToLower(heading), ""), " ", "-"))
	}
	return out
}

func TestTheManualListsEveryPage(t *testing.T) {
	index := readTop(t, manualIndex)
	for _, page := range manualPages(t) {
		if !strings.Contains(index, "("+strings.TrimPrefix(page, manualFolder)+")") {
			t.Errorf("%s does not list %s", manualIndex, page)
		}
	}
}

func TestCodeNamesPagesThatExist(t *testing.T) {
	files := slices.Concat(globTop(t, "deploy/systemd/*"), globTop(t, "deploy/sample/*.*"))
	for _, s := range house(t) {
		files = append(files, s.path)
	}
	for _, file := range files {
		text := readTop(t, file)
		if !strings.Contains(text, ".md") {
			continue
		}
		for _, page := range captures(`((?:deploy|manual)/[\w/-]+\.md)`, text) {
			if _, err := os.Stat("../deploy/" + strings.TrimPrefix(page, "deploy/")); err != nil {
				t.Errorf("%s names %s, which is not there", file, page)
			}
		}
	}
}

func TestAPageBeginsWithItsTask(t *testing.T) {
	opening := regexp.MustCompile(`\A# .*\n\n\pL`)
	for _, page := range manualPages(t) {
		if !opening.MatchString(readTop(t, page)) {
			t.Errorf("%s: below the title, say in a sentence what the reader does with this page", page)
		}
	}
}

func TestNoPageNamesATest(t *testing.T) {
	for _, page := range append(manualPages(t), manualIndex) {
		text := readTop(t, page)
		if page == measuringPage {
			text = regexp.MustCompile("go test [^`\n]*").ReplaceAllString(text, "")
		}
		for _, name := range captures(`\b((?:Test|Benchmark)[A-Z]\w+|go test\b)`, text) {
			t.Errorf("%s has %q; only the commands of %s run tests", page, name, measuringPage)
		}
	}
}

func TestOnlyThePagesOnUpgradesNameOlderReleases(t *testing.T) {
	const older = `(?i)\b(f54de65|c30a3fc|3e76347|b49c3aa|c76ddf1|4044b92|5bcd753|` +
		`(?:release|version|of)\s+0\.[1-7]\b(?:[^.]|\.\D)|(?:first|earlier|older|previous)\s+release|release\s+before)`
	for _, page := range append(manualPages(t), manualIndex, "README.md") {
		if page == compatibilityPage || page == changelogPage {
			continue
		}
		for _, name := range captures(older, readTop(t, page)) {
			t.Errorf("%s has %q; move that to %s", page, name, compatibilityPage)
		}
	}
}

func TestTheCompatibilityPageHasTheSourcesNumber(t *testing.T) {
	got := captures(`\| (\S+) \| this source \|`, readTop(t, compatibilityPage))
	if want := version.Number(); !slices.Equal(got, []string{want}) {
		t.Errorf("%s calls this source %q, want %s", compatibilityPage, got, want)
	}
}

// A command that selects no test passes in silence, so a renamed or newly tagged test would go unnoticed.
func TestTheMeasuringCommandsSelectATest(t *testing.T) {
	sources := house(t)
	command := regexp.MustCompile(`go test (?:-tags (\S+) )?\./(\S+) (?:-run '\^\$' -bench|-run) ([\w.]+)`)
	for _, m := range command.FindAllStringSubmatch(readTop(t, measuringPage), -1) {
		linux := build.Default
		linux.GOOS, linux.BuildTags = "linux", strings.Split(m[1], ",")
		name := regexp.MustCompile(m[3])
		selected := func(s source) bool {
			if s.dir != m[2] || !s.test {
				return false
			}
			built, err := linux.MatchFile("../"+s.dir, path.Base(s.path))
			return err == nil && built && declaresTest(s.file, name)
		}
		if !slices.ContainsFunc(sources, selected) {
			t.Errorf("%s: %s runs nothing", measuringPage, m[0])
		}
	}
}

func declaresTest(file *ast.File, name *regexp.Regexp) bool {
	return slices.ContainsFunc(file.Decls, func(d ast.Decl) bool {
		f, ok := d.(*ast.FuncDecl)
		return ok && name.MatchString(f.Name.Name) &&
			(strings.HasPrefix(f.Name.Name, "Test") || strings.HasPrefix(f.Name.Name, "Benchmark"))
	})
}
