package results_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/document/docx"
	"motcua/node/dossier"
	"motcua/node/result/approval"
	"motcua/node/store/blob"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/officetest"
)

// signingOffice decides by itself: a specialist checks, and its head signs.
type signingOffice struct {
	*officetest.Node
	t                *testing.T
	specialist, head directory.Account
	numbered         int
}

func newCommune(t *testing.T) *signingOffice {
	p := officetest.NewProvince(t)
	local, _ := p.Tables().Procedure("1.001776", 1)
	local.Route[1].Level = ""
	p.Procedures = append(p.Procedures, local)
	const here = officetest.Commune
	return &signingOffice{
		Node: p.Offices[here], t: t, specialist: p.Staff("chuyenvien", here, directory.Specialist), head: p.Officer(here),
	}
}

func (c *signingOffice) accepted() digest.Digest {
	alias := c.Province.Submit(c.Code, officetest.Applicant)
	c.Province.Carry()
	code, err := c.Acts.Accept(c.t.Context(), c.head, alias, "")
	must(c.t, err)
	return c.ChainOf(code)
}

func (c *signingOffice) item(chain digest.Digest) approval.Item {
	c.t.Helper()
	it, err := c.Proposals.Item(c.head, chain)
	must(c.t, err)
	return it
}

// propose has the specialist propose what the page suggests, with the next number and some changes.
func (c *signingOffice) propose(chain digest.Digest, changes ...func(*approval.Edit)) error {
	it := c.item(chain)
	e := approval.Edit{Content: it.Proposal.Content, Version: it.Proposal.Version, Checks: it.Checks, Propose: true}
	c.numbered++
	e.Number = fmt.Sprintf("%d/QĐ-UBND", c.numbered)
	e.Typed = c.typed(it.Case, e.Content)
	for _, change := range changes {
		change(&e)
	}
	return c.Proposals.Drafts.Save(c.t.Context(), c.specialist, chain, e)
}

// typed fills the empty fields of a draft, as the page would send them.
func (c *signingOffice) typed(k *approval.Case, in approval.Content) approval.Typed {
	values := in.Typed.Values()
	for asked := true; asked; {
		in.Typed, asked = approval.TypedOf(values), false
		entries, _ := c.Proposals.Drafts.Entries(c.t.Context(), k, in)
		for _, e := range entries {
			if _, has := values[e.ID]; e.Fault != "" && !has {
				values[e.ID], asked = believable(e), true
			}
		}
	}
	return in.Typed
}

// read is the head's look at a proposal.
func (c *signingOffice) read(chain digest.Digest) (approval.Choice, []byte) {
	it, by := c.item(chain), c.Proposals.Signatory(c.t.Context(), c.head)
	seen, err := c.Proposals.Drafts.PDF(c.t.Context(), c.head, it.Case, by)
	must(c.t, err)
	return it.Choice(by), seen
}

func (c *signingOffice) proposed() approval.Choice {
	chain := c.accepted()
	must(c.t, c.propose(chain))
	choice, _ := c.read(chain)
	return choice
}

func (c *signingOffice) signs(want int, all ...approval.Choice) {
	c.t.Helper()
	out, err := c.Proposals.Sign(c.t.Context(), c.head, all, trustmock.PIN)
	if err != nil || len(out.Decided) != want || len(out.Left) != len(all)-want {
		c.t.Fatalf("%d signed, want %d; left %v: %v", len(out.Decided), want, out.Left, err)
	}
}

func (c *signingOffice) state(chain digest.Digest) dossier.State {
	_, s, err := c.Ledger.ChainHere(chain)
	must(c.t, err)
	return s
}

func wordFile(t *testing.T, text string) *blob.Upload {
	b, err := docx.Pack("<document><body><p><r><t>"+text+"</t></r></p></body></document>", "<styles/>")
	must(t, err)
	return &blob.Upload{Name: "a.docx", Body: bytes.NewReader(b)}
}

// refused wants an error with some words. A key of the translations stands for its longest run of words.
func refused(t *testing.T, err error, want string) {
	t.Helper()
	if words, unknown := i18n.EN.Message(want); unknown == nil {
		want = slices.MaxFunc(strings.Split(words, "%s"), func(a, b string) int { return len(a) - len(b) })
	}
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("%v, want %s", err, want)
	}
}
