package workday

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"net/http"
	"path"
	"slices"
	"sync"

	"motcua/cmd/internal/demo/invariants"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/action"
)

// Secret stands in every form and paper. No file of the province may show it.
const Secret = "Noi Dung Rieng Tu"

// PaperSize is that of each paper and result, in bytes.
const PaperSize = 20 << 10

const dossiersPath = "/vi/desk/dossiers/"

// Day is the people of all offices. Different offices may work at the same time, but not while citizens file.
type Day struct {
	Communes, Districts []*Office

	mu   sync.Mutex
	Said invariants.Promises // read it when nobody works
}

// Office is the people at one node.
type Office struct {
	Code         directory.OfficeCode
	Slug, Portal string
	Transport    http.RoundTripper // of its browsers; nil for the network as it is

	citizen, desk, specialist *browser
	card                      string     // the citizen's identity number
	open                      []*dossier // that this office has to return
}

type dossier struct {
	alias       string
	card        string // of the applicant, who shows it for the result
	interlinked bool
	path        string // at the desk, once it is accepted
}

// SignIn signs the staff of an office in. At a commune it also registers the citizen.
func (d *Day) SignIn(ctx context.Context, o *Office, password string) error {
	o.citizen, o.desk, o.specialist = o.newBrowser(), o.newBrowser(), o.newBrowser()
	o.specialist.do(ctx, "/vi/desk/sign-in", "login", "cv."+o.Slug, "password", password)
	if n := slices.Index(d.Communes, o); n >= 0 {
		o.desk.do(ctx, "/vi/desk/sign-in", "login", "mc."+o.Slug, "password", password)
		o.card = fmt.Sprintf("056191%06d", n+1)
		o.citizen.do(ctx, "/vi/register", "name", "Người Nộp Thử", "identity", o.card,
			"phone", fmt.Sprintf("0900%06d", n), "login", "dan."+o.Slug, "password", password)
	}
	return o.err()
}

func (o *Office) err() error { return cmp.Or(o.citizen.err, o.desk.err, o.specialist.err) }

// File files the day's nth dossier at a portal.
func (d *Day) File(ctx context.Context, portal *Office, n int) error {
	lot := (n%len(d.Communes)*3 + n/len(d.Communes)) % 10 // each commune draws every lot in turn
	to, b, x := portal, portal.citizen, &dossier{card: portal.card, interlinked: lot == 3 && len(d.Districts) > 0}
	if lot%5 == 1 {
		to = d.Communes[(slices.Index(d.Communes, portal)+1)%len(d.Communes)]
	}
	procedure, requirement, answers := formOf(x.interlinked)
	b.do(ctx, "/vi/procedures/"+procedure+"/start", "office", string(to.Code))
	draft := b.path
	b.do(ctx, draft+"/form", answers...)
	b.upload(ctx, draft+"/papers", "file-"+requirement, paper(), "continue", "true")
	if b.send(ctx, draft+"/submit"); b.err != nil {
		return b.err
	}
	x.alias = path.Base(b.path)
	d.mu.Lock()
	defer d.mu.Unlock()
	d.Said.Handed = append(d.Said.Handed, invariants.Handed{Alias: x.alias, Portal: portal.Code, Office: to.Code})
	to.open = append(to.open, x)
	return nil
}

// formOf is a funeral grant, which the district decides, or a guardianship, which the commune registers.
func formOf(interlinked bool) (procedure, requirement string, answers []string) {
	if interlinked {
		return "1.001731", "death_record", []string{
			"deceased_name", Secret, "deceased_on", "20/11/2025", "deceased_group", "monthly", "relation", "child",
			"declaration", "true",
		}
	}
	return "1.004837", "identity", []string{
		"guardian_name", Secret, "guardian_id", "056190000001", "ward_name", Secret, "ward_born", "20/11/2020",
		"kind", "natural", "declaration", "true",
	}
}

// paper does not compress, like a scan.
func paper() []byte {
	b := make([]byte, PaperSize)
	rand.Read(b)
	copy(b, "%PDF-1.7\n1 0 obj\n<<>>\nendobj\n%"+Secret+"\n")
	return b
}

// Open counts the dossiers that are not returned.
func (d *Day) Open() (n int) {
	for _, o := range d.Communes {
		n += len(o.open)
	}
	return n
}

// Work does all that can be done at an office. What has not arrived is left for the next call.
func (d *Day) Work(ctx context.Context, o *Office) error {
	o.open = slices.DeleteFunc(o.open, func(x *dossier) bool { return d.advance(ctx, o, x) })
	for b := o.specialist; b.err == nil && slices.Contains(d.Districts, o); {
		b.open(ctx, "/vi/desk/list?view=requests")
		chain := between(b.page.Body, `href="`+dossiersPath, `"`)
		if len(chain) < 2*digest.Size {
			break
		}
		d.perform(ctx, o, b, dossiersPath+chain[:2*digest.Size], action.Received, action.Decided, action.Reported)
	}
	return o.err()
}

// advance takes a dossier as far as its commune can, and tells whether it is returned.
func (d *Day) advance(ctx context.Context, o *Office, x *dossier) bool {
	if x.path == "" {
		if !d.accept(ctx, o, x) {
			return false
		}
		if x.interlinked {
			d.perform(ctx, o, o.specialist, x.path, action.StepDone, action.Requested)
			return false
		}
		d.perform(ctx, o, o.specialist, x.path, action.StepDone, action.Decided)
	}
	if !o.desk.finds(ctx, x.path+"/return") {
		return false
	}
	o.desk.send(ctx, x.path+"/return", "method", "desk", "collector", x.card)
	d.note(o, o.desk, x.path, action.Returned)
	return true
}

func (d *Day) accept(ctx context.Context, o *Office, x *dossier) bool {
	b, at, prefix := o.desk, "/vi/desk/submissions/"+x.alias, string(o.Code)+"-"
	if !b.finds(ctx, at) {
		return false
	}
	b.send(ctx, at+"/accept")
	x.path = b.path
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.Said.Accepted == nil {
		d.Said.Accepted = map[string]string{}
	}
	d.Said.Accepted[x.alias] = prefix + between(between(b.page.Body, prefix, "<"), "", " ")
	return b.err == nil
}

func (d *Day) perform(ctx context.Context, o *Office, b *browser, dossier string, kinds ...action.Kind) {
	for _, k := range kinds {
		form := dossier + "/" + action.Of(k).Name
		if b.open(ctx, form); k == action.Decided {
			b.upload(ctx, form, "file", paper(), "outcome", "approved")
		} else {
			b.send(ctx, form)
		}
		d.note(o, b, dossier, k)
	}
}

// note keeps an act that a page has confirmed.
func (d *Day) note(o *Office, b *browser, dossier string, k action.Kind) {
	chain, err := digest.Parse(path.Base(dossier))
	if b.err = cmp.Or(b.err, err); b.err != nil {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.Said.Acts = append(d.Said.Acts, invariants.Act{Office: o.Code, Chain: chain, Kind: k})
}
