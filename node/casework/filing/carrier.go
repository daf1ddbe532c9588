package filing

import (
	"archive/tar"
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/workpool"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/quota"
)

// Carrier writes drafts for their applicants to carry, and begins drafts with what people bring.
type Carrier struct {
	*env.Env
	Drafts Drafts
	Guests *Guests
	Mover  *Mover
	Portal *query.Portal
}

// The file of a draft is a tar archive: its Ticket, the papers in their order, and its case if it has one. Released
// nodes stop reading after the papers.
const (
	ticketName = "draft.cbor"
	caseName   = "case.cbor"
	maxCase    = 4 << 10 // bytes
)

// Ticket describes the draft of a submission.
func (cr *Carrier) Ticket(c env.Citizen, id string) (Ticket, error) {
	d, err := cr.Drafts.Load(c, id)
	if err == nil && d.Reply != nil {
		err = directory.Errorf("carry draft", directory.Conflict, "a reply is sent from its dossier")
	}
	if d.Pieces, d.Reused = nil, nil; d.Giver == nil { // else the phone of who wrote last opens it
		d.WrittenBy(env.Citizen{Account: c.Account})
	}
	for i := range d.Papers {
		d.Papers[i].Key = []byte{}
	}
	return Ticket{string(cr.Code), d}, err
}

// Write writes the file of a draft.
func (cr *Carrier) Write(ctx context.Context, w io.Writer, c env.Citizen, id string, t Ticket) error {
	archive := tar.NewWriter(w)
	add := func(name string, size int64, r io.Reader) error {
		if err := archive.WriteHeader(&tar.Header{Name: name, Size: size, Mode: 0o600}); err != nil {
			return err
		}
		_, err := io.Copy(archive, r)
		return err
	}
	head, err := cbor.Marshal(t)
	if err = cmp.Or(err, add(ticketName, int64(len(head)), bytes.NewReader(head))); err != nil {
		return err
	}
	for i, f := range t.Draft.Papers {
		info, r, err := cr.Drafts.File(ctx, c, id, f.Blob)
		if err != nil {
			return err
		}
		if err := errors.Join(add(fmt.Sprintf("%d %s", i+1, info.Name), info.Size, r), r.Close()); err != nil {
			return err
		}
	}

	if len(t.Draft.Case) > 0 {
		chosen, err := cbor.Marshal(t.Draft.Case)
		if err != nil {
			return err
		}
		if err := add(caseName, int64(len(chosen)), bytes.NewReader(chosen)); err != nil {
			return err
		}
	}
	return archive.Close()
}

// readCase returns nil where an archive ends without a readable case. The case is then asked again.
func readCase(archive *tar.Reader) (chosen map[string]string) {
	if h, err := archive.Next(); err != nil || h.Name != caseName {
		return nil
	}

	b, err := io.ReadAll(io.LimitReader(archive, maxCase))
	if err != nil || cbor.Unmarshal(b, &chosen) != nil {
		return nil
	}
	return chosen
}

// Read reads the file of a draft and seals its papers here. Those that no draft comes to name are swept.
func (cr *Carrier) Read(ctx context.Context, r io.Reader) (ledger.Draft, error) {
	archive := tar.NewReader(io.LimitReader(r, ledger.MaxHeld+2*maxTicket))
	if h, err := archive.Next(); err != nil || h.Name != ticketName {
		return ledger.Draft{}, ErrUnreadable
	}
	t, err := decodeTicket(archive)
	d := t.Draft
	for i, f := range d.Papers {
		if h, err := archive.Next(); err != nil || h.Typeflag != tar.TypeReg || sparse(h) {
			return ledger.Draft{}, ErrUnreadable
		}
		if d.Papers[i], err = cr.take(ctx, archive, f); err != nil {
			return ledger.Draft{}, err
		}
	}
	d.From = nil
	d.Case = readCase(archive)
	return d, err
}

// BadPaper tells that the file of a draft is whole, and has a paper that is refused. It is also [ErrUnreadable].
type BadPaper struct {
	Name string
	Why  error // of [blob.Judge]
}

func (e *BadPaper) Error() string { return "a paper of the draft: " + e.Why.Error() }

// Unwrap returns ErrUnreadable.
func (e *BadPaper) Unwrap() error { return ErrUnreadable }

// take judges and seals a paper of a draft's file. Anybody can write such a file.
func (cr *Carrier) take(ctx context.Context, r io.Reader, like dossier.Attachment) (dossier.Attachment, error) {
	sum := sha256.New()
	f, err := cr.Blobs.PutPaper(ctx, io.TeeReader(r, sum), ledger.MaxPaper)
	whole := digest.Digest(sum.Sum(nil)) == like.Plain
	switch {
	case lacksRoom(err), errors.Is(err, workpool.ErrBusy):
		return f, err
	case whole && errors.Is(err, blob.ErrKind):
		return f, &BadPaper{env.FileName(like.Name, like.MediaType), err}
	case !whole || err != nil:
		return f, ErrUnreadable
	}
	f.Name, f.Requirement = env.FileName(like.Name, f.MediaType), like.Requirement
	return f, nil
}

// lacksRoom tells that a file was refused for want of room, and may well be sound.
func lacksRoom(err error) bool {
	_, refused := errors.AsType[*quota.Refusal](err)
	return refused || errors.Is(err, blob.ErrFull)
}

// sparse tells an entry that may unpack to more than was sent. Ours say nothing in PAX records but their names.
func sparse(h *tar.Header) bool {
	delete(h.PAXRecords, "path")
	return len(h.PAXRecords) > 0
}

// Fetch copies the draft of a proof from the office that holds it. The error's code is Conflict for one that was
// handed in already, and else as with [Guests.Open].
func (cr *Carrier) Fetch(ctx context.Context, p Proof, hint string) (ledger.Draft, error) {
	found, err := cr.Guests.Open(ctx, p, hint)
	if err == nil && found.Draft == "" {
		err = directory.Errorf("open draft", directory.Conflict, "it was handed in already, as %s", p.Code)
	}
	if err != nil {
		return ledger.Draft{}, err
	}
	d, err := cr.Mover.copyOf(ctx, ledger.DraftPlace{Office: found.Office, Owner: found.Who.Account, ID: found.Draft})
	d.Person = &found.Who
	return d, err
}

// Scan returns the draft of a QR code: as it is today where its office answers, else as the code has it, with neither
// papers nor From.
func (cr *Carrier) Scan(ctx context.Context, text string) (ledger.Draft, error) {
	t, err := ReadTicket(text)
	if err != nil {
		return ledger.Draft{}, err
	}
	if _, known := cr.Directory.Office(directory.OfficeCode(t.Office)); known {
		d, err := cr.Fetch(ctx, Proof{Code: t.Draft.Code, Phone: t.Draft.Person.Phone}, t.Office)
		if err == nil || directory.CodeOf(err) == directory.Conflict {
			return d, err
		}
	}
	t.Draft.Papers, t.Draft.From = nil, nil
	return t.Draft, nil
}

// Begin makes a draft for c of one whose papers are sealed here, and returns its id. A token has one draft.
func (cr *Carrier) Begin(ctx context.Context, c env.Citizen, old ledger.Draft, token string) (string, error) {
	d, err := cr.Drafts.Renew(old)
	if err != nil {
		return "", err
	}
	id := idOf(digest.Of([]byte(string(c.ID) + "/" + token)))
	return id, cr.Drafts.Add(ctx, c, id, d)
}

// Again begins a draft with the answers and papers of a dossier that has ended. Whole is false where a paper could not
// be fetched.
func (cr *Carrier) Again(
	ctx context.Context, c env.Citizen, code, token string,
) (id string, whole bool, _ error) {
	v, err := cr.Portal.MyDossier(ctx, c, code)
	switch {
	case err != nil:
		return "", false, err
	case v.Chain.IsZero(), v.LacksForm():
		return "", false, env.NoAnswerFrom("office " + string(v.Office.Code))
	case !v.Status.Ended() && !(v.Summary().Phase.HasResult() && v.Outcome == dossier.Rejected):
		return "", false, directory.Errorf("hand in again", directory.Conflict, "the dossier has not ended")
	}
	d := ledger.Draft{Procedure: v.ProcCode, Answers: v.Answers, Delivery: v.Delivery}
	d.Office = cmp.Or(v.ForAnother(), string(v.Office.Code))
	d.Case = v.Terms.Chosen()
	if v.Filer != nil && !v.Filer.Authority.Mandate {
		d.For = &ledger.Whom{Subject: v.Applicant, Filer: *v.Filer}
	}
	here := cr.filesHere(c, code)
	for _, f := range v.Papers[:min(len(v.Papers), ledger.MaxPapers)] {
		paper, err := cr.paperAgain(ctx, c, code, f, here)
		if lacksRoom(err) {
			return "", false, err
		}
		if err == nil && paper.Size == f.Size {
			d.Papers = append(d.Papers, paper)
		}
	}
	id, err = cr.Begin(ctx, c, d, token)
	return id, len(d.Papers) == len(v.Papers), err
}

// filesHere are the sealed files that this node knows of an applicant's dossier; none where it cannot read them.
func (cr *Carrier) filesHere(c env.Citizen, code string) []dossier.Attachment {
	normal, _ := dossier.NormalCode(code)
	row, err := cr.Portal.OwnRow("hand in again", c, normal)
	if err != nil {
		return nil
	}
	files, _, _ := cr.Portal.Ledger.FilesOf(row.Chain)
	return files
}

// paperAgain is a paper of a dossier for a new draft: the very file where that is here, else a copy.
func (cr *Carrier) paperAgain(
	ctx context.Context, c env.Citizen, code string, f overview.File, here []dossier.Attachment,
) (dossier.Attachment, error) {
	i := slices.IndexFunc(here, func(a dossier.Attachment) bool { return a.Blob == f.Blob })
	if i >= 0 && f.Size <= ledger.MaxPaper && cr.Blobs.IsWhole(ctx, f.Blob) {
		paper := here[i]
		paper.Name, paper.Requirement = env.FileName(f.Name, paper.MediaType), f.Requirement
		return paper, nil
	}
	_, r, err := cr.Portal.File(ctx, c, code, f.Blob)
	if err != nil {
		return dossier.Attachment{}, err
	}
	defer r.Close()
	return seal(ctx, cr.Env, r, dossier.Attachment{Name: f.Name, Requirement: f.Requirement})
}
