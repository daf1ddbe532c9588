package signmock

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"image/png"
	"io"
	"mime/multipart"
	"net/http"
	"path"
	"strings"
	"sync"
	"time"

	"golang.org/x/net/websocket"

	"motcua/node/base/httpclient"
	"motcua/node/document/pades"
	"motcua/node/document/pdf"
	"motcua/node/testkit/mock/trustmock"
)

// PC is VGCA Sign Service with a token: a WebSocket server for the operations SignApproved and SignFiles. It fetches
// each PDF without a cookie, signs it with a picture and the signer's certificate alone, and posts it back.
type PC struct {
	Now       func() time.Time
	Transport http.RoundTripper // to the node; nil for the network

	mu    sync.Mutex
	key   *trustmock.Key
	fault Fault
}

// Plug puts a token into the PC.
func (p *PC) Plug(k *trustmock.Key) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.key = k
}

// SetFault sets Down, LostAnswer, a fault of a PC, or None.
func (p *PC) SetFault(f Fault) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.fault = f
}

func (p *PC) state() (*trustmock.Key, Fault) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.key, p.fault
}

// ServeHTTP takes one text on a socket, and answers with one.
func (p *PC) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if _, fault := p.state(); fault.answers(w, r) {
		return
	}
	websocket.Handler(func(socket *websocket.Conn) {
		var message string
		if websocket.Message.Receive(socket, &message) != nil {
			return
		}
		if answer := p.Do(strings.TrimPrefix(r.URL.Path, "/"), message); answer != "" {
			websocket.Message.Send(socket, answer)
		}
	}).ServeHTTP(w, r)
}

// Do is what the program does with the text of a page. It returns its answer, "" where the socket breaks. Status 0 is
// good. The real program's other codes are not known, so every failure has 1.
func (p *PC) Do(operation, message string) string {
	var in object
	_ = json.Unmarshal([]byte(message), &in) // it then lacks its members
	files := list(in, "Files")
	if operation == "SignApproved" {
		files = []any{object{"URL": member(in, "FileName"), "FileName": path.Base(member(in, "FileName"))}}
	}
	answer := object{"Status": 0, "Message": "Ký số thành công"}
	key, fault := p.state()
	if operation != "SignApproved" && operation != "SignFiles" || len(files) == 0 || key == nil || fault == Cancelled {
		answer, files = object{"Status": 1, "Message": "Chưa ký số: đã hủy, hoặc không có thiết bị"}, nil
	}
	var done []object
	for i, f := range files {
		if fault == Unplugged && i == len(files)/2 {
			return ""
		}
		stored, err := p.signOne(key, fault, member(f, "URL"), member(f, "FileName"), member(in, "FileUploadHandler"))
		if err != nil {
			answer["Status"], answer["Message"] = 1, err.Error()
		}
		entry, _ := f.(object)
		if done = append(done, object{"FileID": entry["FileID"], "FileSignedURL": stored}); operation == "SignFiles" {
			answer["Files"] = done
		} else {
			answer["FileServer"], answer["DocumentNumber"], answer["DocumentDate"] = stored, "", ""
		}
	}
	b, _ := json.Marshal(answer)
	return string(b)
}

func (p *PC) signOne(key *trustmock.Key, fault Fault, from, name, to string) (stored string, err error) {
	client := httpclient.Options{Timeout: time.Minute, MaxAnswer: 128 << 20, Transport: p.Transport}.Client()
	file, err := bodyOf(client.Get(from))
	if err != nil || !strings.HasSuffix(name, ".pdf") {
		return "", errors.Join(errors.New("không tải được tệp PDF"), err)
	}
	if file, err = p.sign(key, fault, file); err != nil {
		return "", err
	}
	if stored, err = upload(client, to, name, file); fault == LostAnswer {
		return upload(client, to, name, file)
	}
	return stored, err
}

func bodyOf(res *http.Response, err error) ([]byte, error) {
	if err != nil {
		return nil, err
	}
	defer res.Body.Close()
	if res.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("status %d", res.StatusCode)
	}
	return io.ReadAll(res.Body)
}

func upload(client *http.Client, to, name string, file []byte) (stored string, err error) {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	part, _ := form.CreateFormFile("uploadfile", name) // a buffer takes all
	part.Write(file)
	form.Close()
	b, err := bodyOf(client.Post(to, form.FormDataContentType(), &body))
	if err != nil {
		return "", err
	}
	var answer object
	if json.Unmarshal(b, &answer) != nil || answer["Status"] != true || member(answer, "FileServer") == "" {
		return "", errors.New(cmp.Or(member(answer, "Message"), "máy chủ không lưu tệp"))
	}
	return member(answer, "FileServer"), nil
}

// sign puts the picture at the foot of the first page, as a person might.
func (p *PC) sign(key *trustmock.Key, fault Fault, file []byte) (_ []byte, err error) {
	o := pades.Options{Key: key.Private, Chain: key.Chain[:1], At: p.Now(), Rect: pdf.Rect{X: 380, Y: 8, W: 90, H: 40}}
	switch fault {
	case Unsigned:
		return file, nil
	case OverText:
		o.Rect = pdf.Rect{X: 90, Y: 450, W: 420, H: 200}
	case Rewritten:
		file = bytes.Replace(file, []byte("%PDF-1."), []byte("%PDF-2."), 1)
	case Commented:
		if file, err = withComment(file); err != nil {
			return nil, err
		}
	}
	if o.Picture, err = png.Decode(bytes.NewReader(hand())); err != nil {
		return nil, err
	}
	return pades.Sign(file, o)
}

var hand = sync.OnceValue(trustmock.Hand)

func withComment(file []byte) ([]byte, error) {
	f, err := pdf.Open(file)
	if err != nil {
		return nil, err
	}
	pages, err := f.Pages()
	if err != nil {
		return nil, err
	}
	u, err := f.Update()
	if err != nil {
		return nil, err
	}
	u.Edit(pages[0].Ref)["Annots"] = pdf.Array{u.Add(pdf.Dict{
		"Type": pdf.Name("Annot"), "Subtype": pdf.Name("FreeText"), "Contents": pdf.Text("Miễn phí"),
		"Rect": pdf.Rect{X: 100, Y: 300, W: 90, H: 20},
	})}
	return u.Bytes(), nil
}
