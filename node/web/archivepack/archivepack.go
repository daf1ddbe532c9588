// Package archivepack writes submission packages for an archive: BagIt bags (RFC 8493) of closed dossiers. They open
// without this program.
//
// A node may write nowhere but in its own folder. So a package leaves as a tar stream, and the command stores it.
// [Packer.WriteAll] writes all dossiers in the same way, and the books, for an office that leaves.
//
// # What it promises
//
//   - A package has at most the bytes that were asked for, and [archive.MaxDossiers] dossiers. Memory holds one
//     dossier without its papers, and the package's index.
//   - Before a dossier is packed, its evidence is checked and its papers are read through. A damaged one is kept out
//     and noted, unless a person has accepted that it goes without the damaged papers. Its files then say so.
//   - The look is recorded before the first byte of a dossier leaves.
//
// # Limits
//
// Papers stay in the formats in which they came. The command encrypts what it stores.
//
// # Layout
//
// All text is UTF-8, file names are ASCII, and pages are Vietnamese HTML without script.
//
//	H32.22651-2026-1/
//	  index.html                 links to the packages
//	  record.pdf, record.json    the record of the hand-over
//	  motcua.keys                the province's public keys
//	  H32.22651-2026-1-001/      a package
//	    bagit.txt, bag-info.txt, manifest-sha256.txt, tagmanifest-sha256.txt
//	    data/
//	      README.txt, index.html, index.csv, motcua.keys
//	      H32.22651-261125-0001/
//	        index.html           applicant, form, history and messages
//	        metadata.json        "motcua archive dossier v1": see metadata.go
//	        evidence.motcua      the signed events
//	        papers/, results/, messages/
//
// record.json has the member "record", whose exact bytes the node has signed, and the "signature". It names each
// package by the SHA-256 of its tag manifest, so the signature covers every file. The metadata has no fonds, access
// level or page count.
package archivepack

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/evidence"
	"motcua/node/dossier/overview"
	"motcua/node/office"
	"motcua/node/records/archive"
	"motcua/node/store/ledger"
	"motcua/node/store/retention"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Packer writes the packages of one office. All fields are required.
type Packer struct {
	Office  *office.Office
	Offices site.OfficeTables
	Version string // of the program
}

// Request asks for the next package of a hand-over.
type Request struct {
	Number string `json:"number"`
	Bytes  int64  `json:"bytes"` // at most
	// AcceptDamage packs dossiers without their damaged papers.
	AcceptDamage bool `json:"accept_damage,omitempty"`
}

// Register is that of the office.
func (p Packer) Register() *archive.Register {
	return &archive.Register{Env: p.Office.Env, Ledger: &p.Office.Ledger}
}

// Name is that of the folder of a hand-over. Its packages have a number behind it.
func (p Packer) Name(h archive.HandOver) string { return string(p.Office.Code) + "-" + h.Number() }

// Write writes the next package as a tar stream, and offers it to the register before the stream ends. The stream is
// empty if no dossier is left that can be packed.
func (p Packer) Write(ctx context.Context, w io.Writer, q Request) error {
	h, _, err := p.Register().Find(q.Number)
	if err != nil {
		return err
	}
	j, err := p.packingOf(w, q, h)
	if err != nil {
		return err
	}
	for full := false; !full && len(j.items) == 0; {
		waiting, err := p.Register().Waiting(q.Number, false, archive.MaxDossiers)
		if err != nil {
			return err
		}
		if len(waiting) == 0 {
			return j.bag.close()
		}
		for i := 0; i < len(waiting) && !full; i++ {
			if full, err = j.take(ctx, waiting[i]); err != nil {
				return fmt.Errorf("pack dossier %s: %w", waiting[i].Code, err)
			}
		}
	}
	return j.finish(ctx)
}

// packing is one package in the making.
type packing struct {
	Packer
	Request
	handOver archive.HandOver // zero in an export of the whole office
	schedule retention.Schedule
	words    *site.Request // for the wording of pages
	keys     []byte        // the file of the province's keys
	tables   evidence.Tables

	bag    *bag
	out    evidence.ArchivePackage
	items  []archive.Item
	index  []Entry
	booked int64 // bytes that the package will have at most, with what is in it
}

// What a package needs beside the files of its dossiers and the keys, at most, in bytes.
const (
	packageRoom = 32 << 10 // tag files, README and the frames of the index
	fileRoom    = 256      // a line of the manifest
)

func (p Packer) packingOf(w io.Writer, q Request, h archive.HandOver) (*packing, error) {
	o := p.Office
	j := &packing{Packer: p, Request: q, handOver: h, schedule: retention.On(o.Catalogue, o.Today())}
	j.words = &site.Request{Lang: i18n.VI, Site: ui.Desk, Now: o.Now, Lookup: &site.Lookup{Offices: p.Offices}}
	j.out.Name = fmt.Sprintf("%s-%03d", p.Name(h), h.Packages+1)
	j.bag = newBag(w, j.out.Name, o.Now())
	f, err := o.Checker.KeyFile()
	if err != nil {
		return nil, err
	}
	if j.tables, err = evidence.OpenTables(f.Charter, f.Edition); err != nil {
		return nil, err
	}
	j.keys, err = f.Encode()
	j.booked = packageRoom + int64(len(j.keys))
	return j, err
}

// take packs a dossier, or notes why not. It tells whether the package has no room for it.
func (j *packing) take(ctx context.Context, it archive.Item) (full bool, err error) {
	d, err := j.read(ctx, it)
	if damage, ok := errors.AsType[damaged](err); ok && ctx.Err() == nil {
		it.Damage = string(damage)
		return false, j.Register().NoteDamage(ctx, j.Number, it)
	}
	if errors.Is(err, errGone) {
		return false, j.Register().Strike(ctx, j.Number, it)
	}
	if err != nil {
		return false, err
	}
	if need := j.booked + d.room(); need > j.Bytes {
		if len(j.items) > 0 {
			return true, nil
		}
		return true, directory.Errorf("archive", directory.Invalid,
			"it does not fit into a package of this size: allow at least %d MiB", need>>20+1)
	}
	by := overview.Look{
		Account: "archive:" + j.Number, Name: j.handOver.Recipient, Role: "archive", Purpose: ledger.LookArchive,
	}
	if err := j.Office.Looks.RecordCopies(ctx, by, map[digest.Digest]int64{it.Chain: d.row.Updated}); err != nil {
		return false, err
	}
	if err := j.write(ctx, d); err != nil {
		return false, err
	}
	if it.Head = d.head; d.meta.lacks() {
		j.out.Incomplete = append(j.out.Incomplete, it.Code)
	}
	j.items, j.index, j.booked = append(j.items, it), append(j.index, d.entry), j.booked+d.room()
	return false, nil
}

// finish writes the files of the whole package.
func (j *packing) finish(ctx context.Context) (err error) {
	h, o := j.handOver, j.Office
	j.out.Dossiers, j.out.First, j.out.Last = len(j.items), j.items[0].Code, j.items[len(j.items)-1].Code
	giver := o.Ref(string(o.Code), o.Today()).Name.VI
	index, err := j.indexPage(giver).html()
	if err != nil {
		return err
	}
	err = j.bag.addAll([]file{
		{"README.txt", readme()}, {"index.html", index}, {"index.csv", IndexCSV(j.index)}, {keysFile, j.keys},
	})
	if err != nil {
		return err
	}
	j.out.Digest, j.out.Bytes, err = j.bag.seal([][2]string{
		{"Source-Organization", giver}, {"Bagging-Date", string(o.Today())}, {"External-Identifier", j.out.Name},
		{"External-Description", i18n.VI.T("archive.of_year", strconv.Itoa(h.Year))},
		{"Bag-Group-Identifier", j.Name(h)}, {"Bag-Count", fmt.Sprintf("%d of ?", h.Packages+1)},
		{"Bag-Software-Agent", "motcua " + j.Version},
	})
	if err != nil {
		return err
	}
	// A crash before the confirmation has this package written again.
	if err := j.Register().Offer(ctx, j.Number, j.out, j.items); err != nil {
		return err
	}
	return j.bag.close()
}

const keysFile = "motcua.keys"

// Cover returns the files that lie beside the packages of a signed hand-over, by their names.
func (p Packer) Cover(number string) (map[string][]byte, error) {
	r, err := p.Register().Record(number)
	if err != nil {
		return nil, err
	}
	f, err := p.Office.Checker.KeyFile()
	if err != nil {
		return nil, err
	}
	keys, errKeys := f.Encode()
	sheet, errSheet := r.PDF()
	index, errIndex := coverPage(r.ArchiveRecord).html()
	return map[string][]byte{"record.json": r.File, "record.pdf": sheet, "index.html": index, keysFile: keys},
		errors.Join(errKeys, errSheet, errIndex)
}
