//go:build national && e2e

package results_test

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/catalogue/wordimport"
	"motcua/node/result/approval"
	"motcua/node/testkit/printtest"
)

// TestRealOriginalsAreSigned keeps its results where MOTCUA_SHEETS says.
func TestRealOriginalsAreSigned(t *testing.T) {
	isResult := regexp.MustCompile(`^(giay-phep|giay-chung-nhan|quyet-dinh|xac-nhan|chung-chi|thong-bao-(ket|khai)|v-v)`)
	paths, _ := filepath.Glob(filepath.Join(os.Getenv("MOTCUA_NATIONAL"), "forms", "*.docx"))
	if paths == nil {
		t.Fatal("MOTCUA_NATIONAL has no forms")
	}
	for _, path := range paths {
		name := filepath.Base(path)
		if !isResult.MatchString(name) {
			continue
		}
		t.Run(name, func(t *testing.T) {
			file, err := os.ReadFile(path)
			must(t, err)
			d, err := wordimport.Read(file, wordimport.Result)
			must(t, err)
			c := newCommune(t)
			c.ConnectSigner()
			c.Province.PublishFile(file)
			c.publishTemplate(permitCode, d, "")
			chain := c.received(khanhhoa.TwoTiers, permitCode, "")
			c.read(chain) // with the marks of its empty blanks
			must(t, c.propose(chain, func(e *approval.Edit) { e.Title = "Quyết định" }))
			_, word, err := c.Proposals.Drafts.Source(t.Context(), c.head, c.item(chain).Case)
			must(t, err)
			printtest.Save(t, name, word)
			choice, _ := c.read(chain)
			c.signs(1, choice)
			printtest.Save(t, name+".pdf", c.result(chain))
		})
	}
}
