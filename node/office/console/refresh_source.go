package console

import (
	"bytes"
	"compress/flate"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/directory/input"
	"motcua/node/catalogue/refresh"
	"motcua/node/integration/national/bridge"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// upload is the last file of records, or of ended procedures, that an editor has brought. All editors see it.
type upload struct {
	Name    string   `cbor:"1,keyasint"`
	At      int64    `cbor:"2,keyasint"`           // Unix milliseconds
	Records []byte   `cbor:"3,keyasint,omitempty"` // deflated
	Ended   []string `cbor:"4,keyasint,omitempty"`
}

const uploads store.Book[upload] = "centre/records"

const (
	uploadLife  = 30 * 24 * time.Hour
	maxDeflated = 8 << 20 // bytes
)

// ReadEnded reads the codes in a spreadsheet of ended procedures. It refuses one with errors, with [Findings].
func ReadEnded(name string, b []byte) ([]string, error) {
	book, err := spreadsheet.Read(name, b, spreadsheet.Upload())
	if err != nil {
		return nil, err
	}
	codes, wrong := refresh.EndedCodes(name, book)
	if wrong != nil {
		return nil, Findings(wrong)
	}
	return codes, nil
}

// KeepEnded stores a spreadsheet of ended procedures for [Console.PortalRecords], in place of the last one.
func (c *Console) KeepEnded(ctx context.Context, name string, b []byte) error {
	codes, err := ReadEnded(name, b)
	if err != nil {
		return err
	}
	if len(codes) > maxUploaded {
		return ErrTooLarge
	}
	return c.keep(ctx, "ended", upload{Name: name, Ended: codes})
}

// KeepRecords stores a file of the National Portal's records for [Console.PortalRecords], in place of the last one.
func (c *Console) KeepRecords(ctx context.Context, name string, b []byte) error {
	values := splitValues(b)
	isLong := func(value []byte) bool { return jsonValues(value) > maxValues }
	if len(values) > maxUploaded || jsonValues(b) > 5*maxValues || slices.ContainsFunc(values, isLong) {
		return ErrTooLarge
	}
	read, err := catalogue.Read(name, values[0], catalogue.NewMap(catalogue.Tables{}), nil)
	if err != nil {
		return err
	}

	var body bytes.Buffer
	w, _ := flate.NewWriter(&body, flate.DefaultCompression) // the level is valid
	_, err = w.Write(b)
	if err := errors.Join(err, w.Close()); err != nil {
		return fmt.Errorf("pack records: %w", err)
	}
	if len(read.Entries) > maxUploaded || body.Len() > maxDeflated {
		return ErrTooLarge
	}
	return c.keep(ctx, "records", upload{Name: name, Records: body.Bytes()})
}

// splitValues returns what is decoded at once: the lines of a file that has a record on each, or else the file.
// A broken line among records makes only itself unreadable.
func splitValues(b []byte) [][]byte {
	text := bytes.TrimSpace(input.Decode(b))
	lines := bytes.SplitN(text, []byte("\n"), maxUploaded+1)
	if bytes.HasPrefix(text, []byte("{")) && json.Valid(lines[0]) {
		return lines
	}
	return [][]byte{b}
}

func (c *Console) keep(ctx context.Context, kind string, u upload) error {
	u.At = c.Now().UnixMilli()
	return lifecycle.Put(ctx, c.Store, uploads, kind, u)
}

func (c *Console) recentUploads() (all []upload, err error) {
	all, err = lifecycle.List(c.Store, uploads, "", 2)
	return slices.DeleteFunc(all, func(u upload) bool { return c.Now().Sub(time.UnixMilli(u.At)) > uploadLife }), err
}

// PortalSources says when the sources of [Console.PortalRecords] came, by the name of the file. The bridge's is "".
func (c *Console) PortalSources() (map[string]time.Time, error) {
	files, err := c.recentUploads()
	if err != nil {
		return nil, fmt.Errorf("read uploaded records: %w", err)
	}

	sources := map[string]time.Time{}
	for _, u := range files {
		sources[u.Name] = time.UnixMilli(u.At)
	}
	return sources, c.Store.View(func(t *store.Tx) error {
		at, err := bridge.RecordsAsOf(t)
		if !at.IsZero() {
			sources[""] = at
		}
		return err
	})
}

// PortalRecords reads what this node's bridge has fetched, and what editors have uploaded in the last 30 days.
// A fetched record has the date of its fetch, because the service gives none and answers with what holds.
func (c *Console) PortalRecords(t catalogue.Tables) (records catalogue.Catalogue, ended []string, _ error) {
	files, err := c.recentUploads()
	if err != nil {
		return records, nil, fmt.Errorf("read uploaded records: %w", err)
	}

	m := catalogue.NewMap(t)
	for _, u := range files {
		if u.Records == nil {
			ended = u.Ended
			continue
		}
		b, err := io.ReadAll(flate.NewReader(bytes.NewReader(u.Records)))
		if err == nil {
			records, err = catalogue.Read(u.Name, b, m, nil)
		}
		if err != nil {
			return records, nil, fmt.Errorf("read uploaded records: %w", err)
		}
	}

	err = bridge.EachRecord(c.Store, func(_ string, record []byte, at time.Time) error {
		one, err := catalogue.Read("", record, m, nil)
		for _, e := range one.Entries {
			e.Updated = at.UnixMilli()
			records.Entries = append(records.Entries, e)
		}
		return err
	})
	if err != nil {
		return records, nil, fmt.Errorf("read the bridge's records: %w", err)
	}

	records.Fields = append(records.Fields, m.Fresh()...)
	return records, ended, nil
}
