package privacy

import (
	"archive/zip"
	"cmp"
	_ "embed"
	"encoding/json"
	"fmt"
	"html/template"
	"io"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/dossier/overview"
	"motcua/node/records/privacy"
	"motcua/node/store/env"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// archive writes one download as a ZIP. Files are sent as they come, and the index comes last, so that it can say
// what is missing.
type archive struct {
	*pages
	wording
	c      *site.Request
	survey privacy.Survey
	zip    *zip.Writer
	err    error // of the first write that failed

	data     data
	chapters []chapter
}

// chapter is a part of the index with a heading of its own.
type chapter struct {
	ID, Title string
	Parts     []ui.Way
}

// download sends one part of all that is held about a person.
func (p *pages) download(c *site.Request, who privacy.Person) error {
	form, err := c.Post()
	if err != nil {
		return err
	}
	end, err := p.service.BeginDownload(who)
	if err != nil {
		return showLimit(c, err)
	}
	defer end()
	v, err := p.service.Survey(c.R.Context(), who)
	if err != nil {
		return showLimit(c, err)
	}
	part, _ := strconv.Atoi(cmp.Or(form.Get("part"), "1"))
	if part < 1 || part > v.Parts() { // an office has fallen silent since the page was shown
		return c.Redirect(homeOf(c))
	}
	name := "du-lieu-ca-nhan-" + string(c.Date())
	if v.Parts() > 1 {
		name += "-" + strconv.Itoa(part)
	}
	c.W.Header().Set("Content-Type", "application/zip")
	c.W.Header().Set("Content-Disposition", site.Disposition(name+".zip"))
	a := &archive{pages: p, wording: p.wordingOf(c), c: c, survey: v, zip: zip.NewWriter(patient{c.W})}
	site.AbortOn(c, a.write(part))
	return nil
}

// patient lets a download take as long as it goes on. One that stalls ends, and makes room for others.
type patient struct{ http.ResponseWriter }

func (w patient) Write(b []byte) (n int, err error) {
	const piece, stall = 64 << 10, time.Minute
	for some := range slices.Chunk(b, piece) {
		_ = http.NewResponseController(w.ResponseWriter).SetWriteDeadline(time.Now().Add(stall)) // else the server's holds
		sent, err := w.ResponseWriter.Write(some)
		if n += sent; err != nil {
			return n, err
		}
	}
	return n, nil
}

func (a *archive) write(part int) error {
	v := a.survey
	a.data = data{
		Format: 1, Made: v.At, MadeAt: a.here, Part: part, Parts: v.Parts(), Name: v.Name, ByNumber: v.ByNumber,
		NotAnswered: append([]privacy.Gap{}, v.Gaps...), NoDirectory: v.NoDirectory, Missing: []string{},
		Unfound: v.Unfound,
		Offices: []officeData{}, Dossiers: []dossierData{}, Complaints: []complaintData{}, Mandates: []mandateData{},
	}
	for i, d := range v.Dossiers {
		if a.addDossier(i, d); a.err != nil || a.c.R.Context().Err() != nil {
			return cmp.Or(a.err, a.c.R.Context().Err())
		}
	}
	a.addOffices()
	a.addComplaints()
	a.addAccount()
	a.addMandates()
	a.data.Complete = v.Complete() && len(a.data.Missing) == 0
	a.put("data.json", zip.Deflate, func(w io.Writer) error {
		e := json.NewEncoder(w)
		e.SetIndent("", " ")
		return e.Encode(a.data)
	})
	a.put("index.html", zip.Deflate, a.writeIndex)
	return cmp.Or(a.err, a.zip.Close())
}

func (a *archive) put(name string, method uint16, write func(io.Writer) error) {
	if a.err != nil {
		return
	}
	w, err := a.zip.CreateHeader(&zip.FileHeader{
		Name: name, Method: method, Modified: a.survey.At.Time().In(directory.Zone),
	})
	if a.err = err; err == nil {
		a.err = write(w)
	}
}

// folder takes the files of one dossier or draft.
type folder struct {
	archive     *archive
	name, about string
	fetch       func(overview.File) ([]byte, error)
	count       int
}

// add fetches files and puts them into the ZIP. One that does not come is listed as missing.
func (f *folder) add(files []overview.File, warning func(overview.File) string) (out []fileData) {
	for _, file := range files {
		f.count++
		x := fileData{Name: env.FileName(file.Name, file.MediaType), Size: file.Size, Warning: warning(file)}
		if f.archive.err != nil {
			break
		}
		if b, err := f.fetch(file); err != nil {
			f.archive.c.Log.Info("a file is missing from a person's download", "code", directory.CodeOf(err))
			f.archive.data.Missing = append(f.archive.data.Missing, f.archive.T("rights.missing_file", x.Name, f.about))
		} else {
			x.Path = fmt.Sprintf("%s/%02d-%s", f.name, f.count, plainName(x.Name))
			f.archive.put(x.Path, zip.Store, func(w io.Writer) error { _, err := w.Write(b); return err })
		}
		out = append(out, x)
	}
	return out
}

// plainName is a file name that every program unpacks alike: short, and of ASCII letters and digits.
func plainName(name string) string {
	const most = 60
	plain := func(s string) string {
		s = strings.Map(func(r rune) rune {
			if r == '-' || r >= 'a' && r <= 'z' || r >= '0' && r <= '9' {
				return r
			}
			return -1
		}, strings.Join(normalize.Words(s), "-"))
		return s[:min(len(s), most)]
	}
	ending := path.Ext(name)
	return strings.TrimSuffix(cmp.Or(plain(strings.TrimSuffix(name, ending)), "tep")+"."+plain(ending), ".")
}

//go:embed index.tmpl
var indexText string

func (a *archive) writeIndex(w io.Writer) error {
	v, page := a.survey, chapter{Title: a.T("rights.of", a.survey.Name)}
	page.Parts = append([]ui.Way{{Text: sentences(a.lead(v), a.T("rights.index_text"))}}, a.gaps(v)...)
	if v.Parts() > 1 {
		page.Parts = append(page.Parts, ui.Way{Warning: a.T("rights.index_part", a.data.Part, v.Parts())})
	}
	if len(a.data.Missing) > 0 {
		missing := ui.Way{Title: a.T("rights.missing"), Warning: a.T("rights.missing_text")}
		for _, what := range a.data.Missing {
			missing.Items = append(missing.Items, ui.WayItem{Name: what})
		}
		page.Parts = append(page.Parts, missing)
	}
	page.Parts = append(page.Parts, a.held(v, a.chapterLink)...)
	page.Parts = append(page.Parts, a.purposes())
	t, err := template.New("").Parse(indexText)
	if err != nil {
		return err
	}
	return t.Execute(w, map[string]any{"Lang": a.Lang, "First": page, "Chapters": a.chapters})
}

func (a *archive) chapterLink(d privacy.Dossier) ui.Link {
	if !slices.ContainsFunc(a.chapters, func(c chapter) bool { return c.ID == chapterID(d) }) {
		return ui.Link{}
	}
	return ui.Link{URL: (&url.URL{Fragment: chapterID(d)}).String(), Label: a.T("rights.open_dossier")}
}

func chapterID(d privacy.Dossier) string { return "d" + d.Chain.String()[:16] }
