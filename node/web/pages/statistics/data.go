package statistics

import (
	"bytes"
	"encoding/json"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/node/base/sorting"
	"motcua/node/dossier/indicator/published"
	"motcua/node/oversight/statistics/publish"
	"motcua/node/store/peer"
	"motcua/node/web/site"
)

// dataRow is a month of an office or of the province in the open data. Its members are promised to programs.
type dataRow struct {
	Month    published.Month      `json:"month"`
	From     directory.Date       `json:"from"`
	To       directory.Date       `json:"to"`
	Office   directory.OfficeCode `json:"office"` // "" for the province
	Name     string               `json:"name"`
	Offices  int                  `json:"offices"` // that are in the figures
	Signed   string               `json:"signed_at"`
	Versions int                  `json:"versions"`
	File     string               `json:"file"`
	Figures  published.Figures    `json:"figures"`
	// Interlinked has the columns of a [publish.Part], with nil for what is withheld. It is nil for the province, and
	// where the office has not stated its part.
	Interlinked map[string]*int `json:"interlinked"`
}

func interlinked(o publish.Office, m published.Month) map[string]*int {
	part, stated := o.Part(m)
	if !stated {
		return nil
	}
	out := map[string]*int{}
	for _, c := range part.Columns() {
		out[c.Name] = nil
		if !c.Withheld {
			out[c.Name] = &c.N
		}
	}
	return out
}

func (h *figurePages) dataRows(s *provinceSummary) []dataRow {
	out, offices := []dataRow{}, sorting.Keys(s.Offices)
	for _, m := range s.months {
		term := m.Term()
		if t := s.totals[m]; t.offices > 0 {
			out = append(out, dataRow{
				Month: m, From: term.From, To: term.To, Name: h.lookup.Edition.Genesis().Province.VI,
				Offices: t.offices, Figures: t.Figures,
			})
		}
		for _, code := range offices {
			v, ok := s.Offices[code].Latest(m)
			if !ok {
				continue
			}
			o, _ := h.lookup.Offices.Office(code)
			out = append(out, dataRow{
				Month: m, From: term.From, To: term.To, Office: code, Name: o.NameOn(term.To).VI, Offices: 1,
				Signed: v.Signed().Format(time.RFC3339), Versions: len(s.Offices[code].Months[m]),
				File: "/vi" + filePath(code, m), Figures: v.Figures, Interlinked: interlinked(s.Offices[code], m),
			})
		}
	}
	return out
}

// download is a file as it is sent to those who take it compressed, and to the others.
type download struct {
	name, mediaType string
	plain, zipped   []byte
	id, zippedID    digest.Digest
}

func newDownload(name, mediaType string, b []byte) download {
	zipped := site.Zipped(b)
	return download{name, mediaType, b, zipped, digest.Of(b), digest.Of(zipped)}
}

func jsonOf(rows []dataRow) (download, error) {
	b, err := json.Marshal(struct {
		MinGroup int       `json:"min_group"`
		Rows     []dataRow `json:"rows"`
	}{published.MinGroup, rows})
	return newDownload("figures.json", "application/json", append(b, '\n')), err
}

func csvOf(rows []dataRow) (download, error) {
	var table spreadsheet.Form
	names := []string{"month", "from", "to", "office", "name", "offices", "signed_at", "versions", "file"}
	ofPart := publish.Part{}.Columns()
	for _, c := range append(published.Figures{}.Columns(), ofPart...) {
		names = append(names, c.Name)
	}
	for _, name := range names {
		table.Head = append(table.Head, spreadsheet.Heading{Text: name})
	}
	for _, r := range rows {
		line := []any{r.Month, r.From, r.To, r.Office, r.Name, r.Offices, r.Signed, r.Versions, r.File}
		for _, c := range r.Figures.Columns() {
			if line = append(line, c.N); c.Withheld {
				line[len(line)-1] = ""
			}
		}
		for _, c := range ofPart {
			if n := r.Interlinked[c.Name]; n != nil {
				line = append(line, *n)
			} else {
				line = append(line, "")
			}
		}
		table.Rows = append(table.Rows, line)
	}
	b, err := table.CSV()
	return newDownload("figures.csv", "text/csv; charset=utf-8", b), err
}

func (h *figurePages) csv(c *site.Request) error {
	s, err := h.current(c)
	if err != nil {
		return err
	}
	return send(c, s.csv)
}

func (h *figurePages) json(c *site.Request) error {
	s, err := h.current(c)
	if err != nil {
		return err
	}
	return send(c, s.json)
}

// send lets the scripts of any site read the data, and caches keep them for some minutes.
func send(c *site.Request, made func() (download, error)) error {
	d, err := made()
	if err != nil {
		return err
	}
	head, b, id := c.W.Header(), d.plain, d.id
	head.Set("Access-Control-Allow-Origin", "*")
	head.Set("Cache-Control", "public, max-age=300")
	head.Set("Vary", "Accept-Encoding")
	if site.Zips(c.R) {
		head.Set("Content-Encoding", "gzip")
		b, id = d.zipped, d.zippedID
	}
	site.ServeFile(c, id, peer.File{Name: d.name, MediaType: d.mediaType, Size: int64(len(b))}, bytes.NewReader(b))
	return nil
}
