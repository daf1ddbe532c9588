package results_test

import (
	"bytes"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/office"
	"motcua/node/result"
	"motcua/node/result/approval"
	"motcua/node/result/outgoing"
	"motcua/node/store/blob"
	"motcua/node/store/numbering"
	"motcua/node/testkit/mock/trustmock"
	"motcua/replication/replicationtest"
)

func numbered(number string) func(*approval.Edit) {
	return func(e *approval.Edit) { e.Number = number }
}

// offered is a proposal whose number the register gives, unless a change types one.
func (c *signingOffice) offered(changes ...func(*approval.Edit)) approval.Choice {
	c.t.Helper()
	chain := c.accepted()
	must(c.t, c.propose(chain, append([]func(*approval.Edit){numbered("")}, changes...)...))
	choice, _ := c.read(chain)
	return choice
}

func (c *signingOffice) book() *outgoing.Register { return c.Proposals.Drafts.Outgoing }

// series reads this year's numbers of a kind, with the runs between them.
func (c *signingOffice) series(kind string) string {
	lines, err := c.book().Lines(c.head, numbering.SeriesOn(c.Today(), kind))
	must(c.t, err)
	var got []string
	for _, l := range lines {
		number, _, _ := strings.Cut(l.Of.Number, "/")
		if r := l.Run; r.Cause != "" {
			number = fmt.Sprintf("%d-%d:%s", r.First, r.Last, r.Cause)
		} else if !l.Amended.IsZero() {
			number += "!"
		}
		got = append(got, number)
	}
	return strings.Join(got, " ")
}

func (c *signingOffice) reads(kind, want string) {
	c.t.Helper()
	if got := c.series(kind); got != want {
		c.t.Errorf("the series %s reads %q, want %q", kind, got, want)
	}
}

// withKeys gives the head and the office keys that the node trusts.
func (c *signingOffice) withKeys() *signingOffice {
	_, ca := c.ConnectSigner()
	roots := c.t.TempDir()
	must(c.t, ca.WriteRoots(roots))
	c.Signing.TrustIn(roots)
	return c
}

func TestATypedNumberIsEnteredAndADoubleRefused(t *testing.T) {
	c, ctx := newCommune(t).withKeys(), t.Context()
	must(t, c.book().GoOnFrom(ctx, c.head, "QĐ", 4))
	held, dropped, chain := c.offered(numbered("5/QĐ-UBND")), c.offered(numbered("6/QD-UBND")), c.accepted()
	must(t, c.Proposals.SendBack(ctx, c.head, dropped, "Sai", ""))
	c.signs(2, c.offered(), held)
	c.reads("QĐ", "1-4:paper 5 06")
	must(t, c.Results.Undo(ctx, c.head, action.DecisionUndone, held.Chain, "approve", "Nhầm", ""))
	for _, number := range []string{"3/QĐ-UBND", "6 / QĐ-UBND"} {
		refused(t, c.propose(chain, numbered(number)), "number")
	}
	refused(t, c.propose(held.Chain, numbered("5/QĐ-UBND")), "rule number")
	_, seen := c.read(c.offered().Chain)
	refused(t, c.propose(chain, numbered(""), func(e *approval.Edit) {
		e.File = &blob.Upload{Body: bytes.NewReader(seen)}
	}), "proposal.need_number")
	refused(t, c.propose(chain, numbered(""), func(e *approval.Edit) { e.File = wordFile(t, "Số: 7") }),
		"proposal.need_number")

	direct := func(number string) office.Given {
		return office.Given{Draft: &result.Draft{Number: number, Title: "Quyết định", Text: "Cấp."}, PIN: trustmock.PIN}
	}
	refused(t, c.Results.Decide(ctx, c.head, held.Chain, dossier.Approved, "", direct("6/QĐ"), ""), "rule number")
	must(t, c.Results.Decide(ctx, c.head, held.Chain, dossier.Approved, "", direct(""), ""))
	for _, number := range []string{"07/QĐ-UBND", "7/QĐ-UBND", "10/QĐ-UBND"} { // a correction may keep its number
		last := c.state(held.Chain).Results
		refused(t, c.Results.Correct(ctx, c.head, held.Chain, last[len(last)-1].Blob, "Sai", direct("5"), ""), "number")
		must(t, c.Results.Correct(ctx, c.head, held.Chain, last[len(last)-1].Blob, "Sai", direct(number), ""))
	}
	if got := c.series("QĐ"); !strings.HasPrefix(got, "1-4:paper 5! 06 07! 8-9:elsewhere 10 ") {
		t.Errorf("the series reads %q", got)
	}
}

func TestADiskThatWasPutBackGivesNoNumberTwice(t *testing.T) {
	c, kept := newCommune(t), filepath.Join(t.TempDir(), "kept")
	first, second := c.offered(), c.offered()
	c.Close()
	must(t, replicationtest.Freeze(c.Dir, kept))
	c.Open(c.Code)
	c.signs(1, first)
	c.reads("QĐ", "01")
	c.Close()
	c.Dir, c.Province.Now = kept, c.Province.Now.Add(time.Hour)
	c.Open(c.Code)
	c.signs(1, second)
	c.reads("QĐ", "1-320:lost 321")
}
