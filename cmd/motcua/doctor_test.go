package main

import (
	"context"
	"fmt"
	"go/ast"
	"go/constant"
	"go/parser"
	gotoken "go/token"
	"go/types"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands"
	"motcua/node/server/https"
	"motcua/node/testkit/mock/mailbox"
)

// phrasesIn returns the string constants of some source files, without their tests.
func phrasesIn(t *testing.T, pattern string) (all []string) {
	paths, _ := filepath.Glob(pattern)
	for _, path := range slices.DeleteFunc(paths, func(p string) bool { return strings.HasSuffix(p, "_test.go") }) {
		files := gotoken.NewFileSet()
		file, err := parser.ParseFile(files, path, nil, 0)
		noError(t, err)
		ast.Inspect(file, func(n ast.Node) bool {
			switch n.(type) {
			case *ast.BasicLit, *ast.BinaryExpr:
				v, err := types.Eval(files, nil, gotoken.NoPos, types.ExprString(n.(ast.Expr)))
				if err == nil && v.Value != nil && v.Value.Kind() == constant.String {
					all = append(all, constant.StringVal(v.Value))
					return false
				}
			}
			return true
		})
	}
	if len(all) == 0 {
		t.Fatalf("no phrase in %s", pattern)
	}
	return all
}

// unknownInRemedy returns the commands and flags of a phrase that do not exist. A flag belongs to the last command
// of its clause, or else to a server.
func unknownInRemedy(all []*cli.Command, phrase string) (unknown []string) {
	phrase = strings.NewReplacer("motcua %s", "motcua node", "-u motcua ", "", "sysctl --system", "").Replace(phrase)
	for clause := range strings.SplitSeq(phrase, ";") {
		for i, part := range strings.Split(clause, "motcua ") {
			named := slices.DeleteFunc(slices.Clone(all), func(c *cli.Command) bool {
				if i == 0 {
					return !strings.HasSuffix(c.Name, " serve") && !strings.HasSuffix(c.Name, " doctor")
				}
				group, _, asksHelp := strings.Cut(part, " --help")
				return !strings.HasPrefix(part, c.Name) && !(asksHelp && strings.HasPrefix(c.Name, group+" "))
			})
			if len(named) == 0 {
				unknown = append(unknown, part)
			}
			for _, flag := range regexp.MustCompile(`--[a-z][a-z-]*`).FindAllString(part, -1) {
				has := func(c *cli.Command) bool { return c.Flags.Lookup(flag[2:]) != nil }
				if flag != "--help" && !slices.ContainsFunc(named, has) {
					unknown = append(unknown, flag)
				}
			}
		}
	}
	return unknown
}

func TestRemediesNameCommandsAndFlagsThatExist(t *testing.T) {
	all := commands.All()
	if got := unknownInRemedy(all, "motcua node heal, or motcua node retry --kind"); len(got) != 2 {
		t.Fatalf("unknown = %q, want a command and a flag", got)
	}

	for _, pattern := range []string{
		"../internal/doctor/*.go", "../internal/*/doctor*.go", "../internal/doctor/findings/record.go",
		"../../directory/health/rule.go",
	} {
		for _, phrase := range phrasesIn(t, pattern) {
			if unknown := unknownInRemedy(all, phrase); len(unknown) > 0 {
				t.Errorf("%s: no %q, as in %q", pattern, unknown, phrase)
			}
		}
	}
}

func TestTheDoctorAcceptsARiskAndSetsUpMail(t *testing.T) {
	dir, _ := startDirectory(t)
	doctorSays := func(want string, flags ...string) {
		t.Helper()
		_, out, errs := typed(t, append([]string{"directory", "doctor", "--data", dir}, flags...)...)
		if !regexp.MustCompile(want).MatchString(out + errs) {
			t.Fatalf("%q: want %s in:\n%s%s", flags, want, out, errs)
		}
	}

	doctorSays(`Ids of the warnings: .*directory-servers`)
	doctorSays("needs --by", "--accept", "directory-servers")
	doctorSays("no warning has the id", "--accept", "directory-tables", "--by", "Hoa", "--reason", "pilot")
	doctorSays(`ok +servers +accepted by Hoa on`, "--accept", "directory-servers", "--by", "Hoa", "--reason", "pilot")
	doctorSays(`"by": ?"Hoa"`, "--json")
	doctorSays(`doubt +servers`, "--accept", "none")

	doctorSays("no mail server", "--mail-to", "it@example.vn")
	inbox := make(chan mailbox.Message, 9)
	box := &mailbox.Box{User: "it", Secret: "password", Take: func(m mailbox.Message) error {
		inbox <- m
		return nil
	}}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	secret := filepath.Join(t.TempDir(), "smtp")
	noError(t, err, os.WriteFile(secret, []byte(box.Secret), 0o600))
	defer l.Close()
	go box.Serve(l)

	code, _, errs := typed(t, "settings", "set", "--data", dir, "--author", "Hoa", "--decision", "1",
		"--mail", "smtp://"+l.Addr().String(), "--from", "{office}@example.vn", "--user", "it", "--secret", secret)
	if code != 0 {
		t.Fatal(errs)
	}
	doctorSays("is no e-mail address", "--mail-to", "it")
	doctorSays(`ok +alerts +go to it@example.vn`, "--mail-to", "it@example.vn")
	if len(inbox) != 1 {
		t.Errorf("trial mails = %d, want 1", len(inbox))
	}
}

func TestAProbeLearnsOneWord(t *testing.T) {
	for _, c := range []struct {
		path  string
		ready bool
		want  string
	}{{"/healthz", false, "200 ok\n"}, {"/readyz", false, "503 unavailable\n"}, {"/readyz", true, "200 ok\n"}} {
		w := httptest.NewRecorder()
		h := https.WithHealth(http.NotFoundHandler(), func(context.Context) bool { return c.ready })
		h.ServeHTTP(w, httptest.NewRequest(http.MethodGet, c.path, nil))
		if got := fmt.Sprintf("%d %s", w.Code, w.Body); got != c.want {
			t.Errorf("%s, ready %v: %q, want %q", c.path, c.ready, got, c.want)
		}
	}
}
