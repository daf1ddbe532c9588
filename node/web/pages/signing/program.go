package signing

import (
	"encoding/json"
	"errors"
	"io"
	"net/http"

	"motcua/node/base/i18n"
	"motcua/node/signing"
	"motcua/node/signing/signer"
)

// VGCA Sign Service fetches each paper itself, and posts it back. It has no session: the tokens in the two addresses
// are all that it shows.

func (h roundPages) fetch(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	file, err := h.keys.Fetch(r.Context(), r.PathValue("token"))
	if errors.Is(err, signing.ErrRoundOver) {
		http.NotFound(w, r)
		return
	}
	if err != nil {
		h.keys.Log.Error("a paper to be signed cannot be read", "err", err)
		http.Error(w, "the paper cannot be read", http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "application/pdf")
	w.Header().Set("Content-Disposition", "attachment")
	w.Write(file)
}

// uploadAnswer is what the program expects under status 200, also for a file that is refused. It shows Message, and
// hands FileServer to the page; an empty one means that nothing was stored.
type uploadAnswer struct {
	Status                        bool
	Message, FileName, FileServer string
}

// maxUpload bounds the whole form, in bytes. A round has a lower bound for the file.
const maxUpload = 128 << 20

func (h roundPages) receive(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, maxUpload)
	place, err := h.keys.Receive(r.Context(), r.PathValue("token"), &uploadedFile{request: r})
	a := uploadAnswer{Status: true, FileName: fileName(place), FileServer: fileName(place)}
	if why, refused := errors.AsType[signer.Refusal](err); refused {
		a = uploadAnswer{Message: i18n.VI.T("signer." + string(why))}
	} else if err != nil {
		h.keys.Log.Warn("a signed paper was not received", "err", err)
		a = uploadAnswer{Message: i18n.VI.T("round.not_received")}
	}
	w.Header().Set("Content-Type", "application/json; charset=utf-8")
	w.Header().Set("Cache-Control", "no-store")
	json.NewEncoder(w).Encode(a)
}

// uploadedFile is the field "uploadfile" of a form. Nothing is read before the token has proved good.
type uploadedFile struct {
	request *http.Request
	part    io.Reader
}

func (f *uploadedFile) Read(p []byte) (int, error) {
	if f.part != nil {
		return f.part.Read(p)
	}
	form, err := f.request.MultipartReader()
	if err != nil {
		return 0, err
	}
	for {
		part, err := form.NextPart()
		if err != nil {
			return 0, errors.Join(errors.New("the form has no field uploadfile"), err)
		}
		if part.FormName() == "uploadfile" {
			f.part = part
			return part.Read(p)
		}
	}
}
