package api

import (
	"bytes"
	"cmp"
	"io"
	"mime"
	"net/http"
	"strconv"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/node/account/apikey"
	"motcua/node/catalogue/formfile"
	"motcua/node/catalogue/formprint"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/letter"
	"motcua/node/office"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/peer"
	"motcua/replication/ratelimit"
)

const bytesType = "application/octet-stream"

func (s *service) addFiles() {
	add(s, operation{
		ID: "uploadFile", Route: "POST /files", Takes: bytesType, Status: http.StatusCreated,
		Summary: "Send a document or result, to name it in an action",
		Doc: "The body is the file: PDF, JPEG, PNG, DOCX or ODT; up to 20 MiB for a document, 50 MiB for a result. " +
			"Use it within an hour, with the same key. The same bytes get the same id, so a repeat is harmless.",
	}, s.uploadFile)
	add(s, operation{
		ID: "getFile", Route: "GET /dossiers/{id}/files/{file}", Gives: "*/*", Summary: "Download a document or result",
		Doc: "It takes a key that sees all personal data. The applicant sees this access.",
	}, s.getFile)
	add(s, operation{
		ID: "getEvidence", Route: "GET /dossiers/{id}/evidence", Gives: "*/*",
		Summary: "Download the signed chain, which motcua verify checks",
		Doc:     "It takes a key that sees all personal data. The applicant sees this access.",
	}, s.getEvidence)
	add(s, operation{
		ID: "getSheet", Route: "GET /dossiers/{id}/sheets/{kind}", Gives: blob.PDF,
		Summary: "Download the receipt slip or a letter, as the desk prints it",
		Doc:     "It takes a key that sees all personal data. The applicant sees this access.",
	}, s.getSheet)
	add(s, operation{
		ID: "printForm", Route: "GET /dossiers/{id}/print", Gives: printedTypes,
		Summary: "Download a dossier's form, filled in, to be signed",
		Doc:     "It takes a key that sees all personal data. The applicant sees this access.",
	}, s.printForm)
}

type upload struct {
	ID        digest.Digest `json:"upload" doc:"The digest of its bytes."`
	MediaType string        `json:"media_type" doc:"As its bytes tell it."`
	Size      int64         `json:"size"`
}

// namedUpload is an upload as an act names it.
type namedUpload struct {
	Upload digest.Digest `json:"upload" doc:"What POST /files has answered."`
	Name   string        `json:"name" min:"1" max:"200" doc:"The name of the file."`
}

// maxHourly bounds the bytes of files that one key has the node write in an hour of the clock. A file counts when it
// is sent, and each time that an act names it. What no dossier holds is swept after an hour.
const maxHourly = 4 << 30

var errQuota = refuse(http.StatusTooManyRequests, "exhausted",
	"the key has sent and used %d GiB of files in this hour; go on in the next", maxHourly>>30)

var hourlyBytes = &ratelimit.Quota{Most: maxHourly, Per: time.Hour}

// spend counts bytes of this hour, and tells whether the key is within its bound.
func (s *service) spend(k apikey.Key, bytes int64) bool {
	return s.uploaded.Spend(s.office.Now().Truncate(time.Hour), hourlyBytes, k.ID, bytes)
}

func uploadName(k apikey.Key, id digest.Digest) string {
	return apikey.UploadPrefix + k.ID + "/" + id.String()
}

// wholeBody fails as errCutShort where a request breaks off. Readers of chunks take io.ErrUnexpectedEOF for the end.
type wholeBody struct{ io.Reader }

func (b wholeBody) Read(p []byte) (int, error) {
	n, err := b.Reader.Read(p)
	if err != nil && err != io.EOF {
		err = errCutShort
	}
	return n, err
}

func (s *service) uploadFile(c *call, _ none) (upload, error) {
	o := s.office
	mediaType, _, _ := mime.ParseMediaType(c.r.Header.Get("Content-Type"))
	switch {
	case len(c.key.Roles) == 0 && !o.Keys.Decides(c.key):
		return upload{}, refuse(http.StatusForbidden, "denied", "the key only reads")
	case mediaType == "multipart/form-data":
		return upload{}, refuse(http.StatusUnsupportedMediaType, "file_kind",
			"send the file itself as the body, not a form: curl --data-binary @FILE")
	case c.r.ContentLength > office.MaxResult:
		return upload{}, blob.ErrTooLarge
	case !s.spend(c.key, 0):
		return upload{}, errQuota
	}
	f, err := o.Blobs.PutPaper(c.ctx, wholeBody{c.r.Body}, office.MaxResult)
	if err != nil {
		return upload{}, err
	}
	s.spend(c.key, f.Sealed)
	kept, err := cbor.Marshal(f)
	if err != nil {
		return upload{}, err
	}
	// A crash before this commit, or no act after it, leaves a file that a sweep removes.
	err = o.Store.Update(c.ctx, func(t *store.Tx) error { return t.Set(uploadName(c.key, f.Plain), kept) })
	return upload{f.Plain, f.MediaType, f.Size}, err
}

// attachment finds the sealed file of an upload.
func (s *service) attachment(c *call, u namedUpload) (f dossier.Attachment, err error) {
	var here bool
	err = s.office.Store.View(func(t *store.Tx) error {
		kept, ok, err := t.Get(uploadName(c.key, u.Upload))
		if here = ok; err != nil || !ok {
			return err
		}
		return cbor.Unmarshal(kept, &f)
	})
	if err == nil && here {
		here, err = s.office.Blobs.Has(c.ctx, f.Blob) // which also keeps it from the next sweep
	}
	if err == nil && !here {
		err = refuse(http.StatusBadRequest, "upload_unknown",
			"this key has not sent the file %s within the last hour; send it to %s/files", u.Upload, Base)
	}
	f.Name = env.FileName(u.Name, f.MediaType)
	return f, err
}

// open gives an upload as the desk's acts take a file. It is closed when the call ends.
func (s *service) open(c *call, u namedUpload) (*blob.Upload, error) {
	f, err := s.attachment(c, u)
	if err != nil {
		return nil, err
	}
	if !s.spend(c.key, f.Sealed) {
		return nil, errQuota
	}
	r, err := s.office.Blobs.Open(c.ctx, f.Blob, f.Key)
	if err != nil {
		return nil, err
	}
	c.opened = append(c.opened, r)
	return &blob.Upload{Name: f.Name, Body: r}, nil
}

type filePath struct {
	dossierPath
	File digest.Digest `path:"file" doc:"The id of one of its documents or results."`
}

func (s *service) getFile(c *call, in filePath) (none, error) {
	if waiting, found, _ := s.atCentre(c, in.ID); found && c.require(apikey.PersonalAll) == nil {
		f, r, err := s.office.CentreInbox.File(c.ctx, s.reader(c), waiting, in.File)
		if err == nil {
			sendFile(c, f, r)
		}
		return none{}, err
	}

	return none{}, s.download(c, in.ID, func(chain digest.Digest) (peer.File, io.ReadCloser, error) {
		return s.office.Desk.File(c.ctx, s.reader(c), chain, in.File)
	})
}

func (s *service) getEvidence(c *call, in dossierPath) (none, error) {
	return none{}, s.download(c, in.ID, func(chain digest.Digest) (peer.File, io.ReadCloser, error) {
		return s.office.Prover.Evidence(c.ctx, s.reader(c), chain)
	})
}

type sheetPath struct {
	dossierPath
	Kind  letter.Kind  `path:"kind" enum:"receipt,appoint,ask,refuse,extend,withdraw,stop,reject,control,cover"`
	N     int          `query:"n" min:"1" doc:"Its place among those of its kind; by default the last."`
	Paper layout.Paper `query:"paper" enum:"a4,80" doc:"A4 by default, or a roll of 80 mm."`
}

func (s *service) getSheet(c *call, in sheetPath) (none, error) {
	return none{}, s.download(c, in.ID, func(chain digest.Digest) (peer.File, io.ReadCloser, error) {
		which := letter.Which{Kind: in.Kind, N: in.N}
		f, err := s.office.Press.Print(c.ctx, s.reader(c), chain, which, cmp.Or(in.Paper, layout.A4))
		about := peer.File{Name: f.Name, MediaType: blob.PDF, Size: int64(len(f.Bytes))}
		return about, io.NopCloser(bytes.NewReader(f.Bytes)), err
	})
}

// printedTypes are the media types of a printed form.
const printedTypes = blob.PDF + " " + blob.DOCX

type printFormat struct {
	Format string `query:"format" enum:"pdf,docx" doc:"PDF by default. DOCX needs a form that has a Word file."`
}

type printPath struct {
	dossierPath
	printFormat
}

func (s *service) printForm(c *call, in printPath) (none, error) {
	return none{}, s.download(c, in.ID, func(chain digest.Digest) (peer.File, io.ReadCloser, error) {
		v, err := s.office.Desk.Dossier(c.ctx, s.reader(c), chain)
		if err != nil {
			return peer.File{}, nil, err
		}
		root := cmp.Or(v.Asker.Code, v.Office.Code)
		f := formprint.OfDossier(v.Overview, v.Procedure, root, s.office.Now(), s.office.Directory.Office)
		return s.printed(f, in.Format)
	})
}

func (s *service) printed(f formprint.Filing, format string) (peer.File, io.ReadCloser, error) {
	if _, err := form.Compile(f.Procedure.Form); err != nil {
		return peer.File{}, nil, notFound("this node lacks the form, or cannot read it")
	}
	f = f.WithOriginal(formfile.Of(s.office.Store).ScreenedBy(s.office.Blobs).Read)
	if format == "docx" {
		b, err := f.DOCX()
		if err != nil {
			return peer.File{}, nil, notFound("this node has no usable Word file of the form")
		}
		about := peer.File{Name: f.DOCXName(), MediaType: blob.DOCX, Size: int64(len(b))}
		return about, io.NopCloser(bytes.NewReader(b)), nil
	}
	b, err := f.PDF()
	return peer.File{Name: f.Name(), MediaType: blob.PDF, Size: int64(len(b))}, io.NopCloser(bytes.NewReader(b)), err
}

func (s *service) download(c *call, id string, open func(digest.Digest) (peer.File, io.ReadCloser, error)) error {
	if err := c.require(apikey.PersonalAll); err != nil {
		return err
	}
	row, err := s.find(c, id)
	if err != nil {
		return err
	}
	f, r, err := open(row.Chain)
	if err != nil {
		return err
	}
	sendFile(c, f, r)
	return nil
}

func sendFile(c *call, f peer.File, r io.ReadCloser) {
	defer r.Close()
	h := c.w.Header()
	h.Set("Content-Type", cmp.Or(f.MediaType, bytesType))
	h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": f.Name}))
	h.Set("Content-Length", strconv.FormatInt(f.Size, 10))
	io.Copy(c.w, r) // the length tells the client of a break
}
