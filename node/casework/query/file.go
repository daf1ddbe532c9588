package query

import (
	"bytes"
	"context"
	"io"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/payment"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
)

// File opens a paper or result of a chain of this office's desk. The look is recorded first. Close the reader.
func (dk *Desk) File(ctx context.Context, actor directory.Account,
	chain, blob digest.Digest) (peer.File, io.ReadCloser, error) {
	a, err := dk.Attachment(ctx, actor, chain, blob)
	if err != nil {
		return peer.File{}, nil, err
	}
	return dk.Open(ctx, []dossier.Attachment{a}, blob)
}

// Attachment is [Desk.File] without opening the file.
func (dk *Desk) Attachment(ctx context.Context, actor directory.Account,
	chain, blob digest.Digest) (none dossier.Attachment, err error) {
	if err := dk.RequireStaff("file", actor); err != nil {
		return none, err
	}
	if err := dk.SeesChain("file", actor, chain); err != nil {
		return none, err
	}
	files, root, err := dk.Ledger.FilesOf(chain)
	if err != nil {
		return none, env.AsNotFound("file", err)
	}
	if err := dk.Looks.Record(ctx, root, actor, dk.Looks.AtDesk(ledger.LookFile)); err != nil {
		return none, err
	}
	if i := slices.IndexFunc(files, func(a dossier.Attachment) bool { return a.Blob == blob }); i >= 0 {
		return files[i], nil
	}
	return none, errNoFile
}

var errNoFile = directory.Errorf("file", directory.NotFound, "the dossier has no such file here")

// File opens a paper or result of a citizen's dossier, from this node or from the office that answers for it. The look
// is recorded first. Close the reader.
func (pt *Portal) File(ctx context.Context, c env.Citizen, code string,
	blob digest.Digest) (peer.File, io.ReadCloser, error) {
	normal, ok := dossier.NormalCode(code)
	if !ok {
		return peer.File{}, nil, directory.Errorf("file", directory.Invalid,
			"this is no dossier code or submission code")
	}
	row, rowErr := pt.OwnRow("file", c, normal)
	if rowErr == nil {
		files, root, err := pt.Ledger.FilesOf(row.Chain)
		if err != nil {
			return peer.File{}, nil, env.AsNotFound("file", err)
		}
		if err := pt.Looks.RecordApplicant(ctx, root, c); err != nil {
			return peer.File{}, nil, err
		}
		if row.Root == string(pt.Code) {
			return pt.OpenOwn(ctx, root, files, blob)
		}
		files = slices.DeleteFunc(files, func(a dossier.Attachment) bool { return pt.refuseUnsigned(root, a) != nil })
		if pt.refuseWithheld(root, blob) == nil { // else the office may know of a payment or a check
			if info, r, err := pt.Desk.Open(ctx, namePrints(files), blob); err == nil {
				return info, r, nil
			}
		}
	}
	root, _, _, err := pt.WhereIs(ctx, c, normal, row, rowErr == nil)
	if err != nil {
		return peer.File{}, nil, err
	}
	if err := pt.refuseUnpaidCopy(c, root, normal, blob); err != nil {
		return peer.File{}, nil, err
	}
	q := peer.Question{Version: 1, Kind: peer.AskFile, Code: normal, Blob: blob}
	info, r, err := pt.Asker.FileFrom(ctx, c, root, q)
	if directory.CodeOf(err) == directory.Conflict {
		err = payment.NoFile()
	}
	return info, r, err
}

// FileHere finds a paper or result of a citizen's dossier, and records the look. Here is false where this node does
// not have its bytes; [Portal.File] may still get them.
func (pt *Portal) FileHere(
	ctx context.Context, c env.Citizen, code string, blob digest.Digest,
) (a dossier.Attachment, here bool, err error) {
	normal, _ := dossier.NormalCode(code)
	row, err := pt.OwnRow("file", c, normal)
	if err != nil {
		return a, false, nil
	}
	files, root, err := pt.Ledger.FilesOf(row.Chain)
	i := slices.IndexFunc(files, func(a dossier.Attachment) bool { return a.Blob == blob })
	if err != nil || i < 0 {
		return a, false, env.AsNotFound("file", err)
	}
	if err := pt.refuseUnsigned(root, files[i]); err != nil {
		return a, false, err
	}
	if pt.refuseWithheld(root, blob) != nil {
		return a, false, nil
	}
	if here, err = pt.Blobs.Has(ctx, blob); !here {
		return a, false, err
	}
	return files[i], true, pt.Looks.RecordApplicant(ctx, root, c)
}

// OpenOwn is [Desk.Open] for a dossier that this office answers for. Its money receipts count among its files.
func (pt *Portal) OpenOwn(ctx context.Context, chain digest.Digest, files []dossier.Attachment,
	id digest.Digest) (peer.File, io.ReadCloser, error) {
	if i := slices.IndexFunc(files, func(a dossier.Attachment) bool { return a.Blob == id }); i >= 0 {
		if err := pt.refuseUnsigned(chain, files[i]); err != nil {
			return peer.File{}, nil, err
		}
		if err := pt.refuseWithheld(chain, id); err != nil {
			return peer.File{}, nil, err
		}
		return pt.Desk.Open(ctx, namePrints(files), id)
	}
	name, mediaType, b, err := pt.Receipts.File(ctx, chain, id)
	if err != nil {
		return peer.File{}, nil, err
	}
	return peer.File{Name: name, MediaType: mediaType, Size: int64(len(b))}, io.NopCloser(bytes.NewReader(b)), nil
}

// Open opens one of the files. The caller checks who may see it, records the look and closes the reader.
func (dk *Desk) Open(ctx context.Context, files []dossier.Attachment,
	blob digest.Digest) (peer.File, io.ReadCloser, error) {
	for _, a := range files {
		if a.Blob == blob {
			r, err := dk.Mender.OpenWhole(ctx, a)
			name := env.FileName(a.Name, a.MediaType)
			return peer.File{Name: name, MediaType: a.MediaType, Size: a.Size}, r, err
		}
	}
	return peer.File{}, nil, errNoFile
}

// SafeNames cleans the names of files in place and returns the files. A name may have come from another office.
func SafeNames(files []overview.File) []overview.File {
	for i, f := range files {
		files[i].Name = env.FileName(f.Name, f.MediaType)
	}
	return files
}
