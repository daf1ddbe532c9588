package intake_test

import (
	"bytes"
	"errors"
	"testing"

	"motcua/node/casework/filing"
	"motcua/node/document/scan"
	"motcua/node/dossier"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
	"motcua/node/testkit/papertest"
)

// draftWith is a draft with files that were taken without being judged, as a release took them.
func draftWith(t *testing.T, files ...[]byte) (*officetest.Node, env.Citizen, string) {
	p := officetest.NewProvince(t)
	ctx, c, n := t.Context(), p.Citizen("anh"), p.Offices[officetest.Island]
	id := officetest.MustOf(n.Drafts.Start(ctx, c, "1.001776", officetest.Commune))
	var papers []dossier.Attachment
	for _, b := range files {
		f := officetest.MustOf(n.Blobs.PutCopy(ctx, bytes.NewReader(b), ledger.MaxPaper))
		f.Name, f.Requirement = "giay", "form"
		papers = append(papers, f)
	}
	must(t, n.Filing.Uploads.Drafts.Edit(ctx, c, id, func(d *ledger.Draft) error { d.Papers = papers; return nil }))
	return n, c, id
}

func TestPicturesAreJoinedWithinABudget(t *testing.T) {
	large, damaged := papertest.PNG(8000, 6000), papertest.PNG(50, 50)
	damaged[len(damaged)-20] ^= 1
	for name, c := range map[string]struct {
		files [][]byte
		want  error
		left  int
	}{
		"two small ones": {[][]byte{papertest.PNG(60, 40), papertest.JPEG(64, 64, 1, 0x11)}, nil, 1},
		"a damaged one":  {[][]byte{damaged, large}, scan.ErrUnreadable, 2},
		// The damage goes unseen: nothing is decoded.
		"288 megapixels": {[][]byte{damaged, large, large, large, large, large, large}, scan.ErrTooLarge, 7},
	} {
		n, who, id := draftWith(t, c.files...)
		err := n.Filing.Uploads.Join(t.Context(), who, id, "form", "a.pdf")
		d := officetest.MustOf(n.Filing.Uploads.Drafts.Load(who, id))
		if !errors.Is(err, c.want) || len(d.Papers) != c.left {
			t.Errorf("%s: %v, %d papers", name, err, len(d.Papers))
		}
	}
}

func TestThePapersInTheFileOfADraftAreJudged(t *testing.T) {
	n, who, id := draftWith(t, papertest.Encrypted("user-aes-128.pdf"))
	var file bytes.Buffer
	carrier := &n.Filing.Carrier
	must(t, carrier.Write(t.Context(), &file, who, id, officetest.MustOf(carrier.Ticket(who, id))))
	_, err := carrier.Read(t.Context(), &file)
	if bad, ok := errors.AsType[*filing.BadPaper](err); !ok || !errors.Is(bad.Why, blob.ErrLocked) {
		t.Errorf("a draft with a locked PDF: %v", err)
	}
}
