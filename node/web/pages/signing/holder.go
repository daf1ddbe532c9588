package signing

import (
	"cmp"
	"errors"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/document/letterhead"
	"motcua/node/signing"
	"motcua/node/signing/signer"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// holderPages let the admin say where each official's key is.
type holderPages struct {
	keys  *signing.Keys
	staff *account.Staff
}

// member is an official with what is known of his or her key.
type member struct {
	ID          directory.AccountID
	Name        string
	Holder      signing.Holder
	Certificate string // name, issuer and end; "" for none
	Problem     string
	AtNode      bool // the signing program has a key for the account
}

func (h holderPages) member(c *site.Request, a directory.Account, status signing.Status) (m member, err error) {
	m = member{ID: a.ID, Name: a.Name}
	m.AtNode = slices.ContainsFunc(status.Keys, func(k signing.KeyStatus) bool { return k.Holder == string(a.ID) })
	if m.Holder, err = h.keys.HolderOf(a.ID); err != nil || m.Holder.Place == signing.AtNode {
		return m, err
	}
	chain, err := m.Holder.Chain()
	if err != nil {
		return m, err
	}
	own := chain[0]
	m.Certificate = c.Lang.T("holder.certificate_of", own.Subject.CommonName, own.Issuer.CommonName,
		own.SerialNumber.Text(16), c.Lang.Date(own.NotAfter))
	if why := h.keys.Check(m.Holder); why != nil {
		m.Problem = holderWords(c.Lang, why)
	}
	return m, nil
}

// holderWords says to the admin why a certificate does not sign.
func holderWords(l i18n.Lang, err error) string {
	switch why := signer.RefusalOf(err); why {
	case signer.ErrCertificate, signing.ErrUntrusted, signing.ErrServiceFailed:
		return l.T("holder.fault." + string(why))
	default:
		return l.T("signer." + string(why))
	}
}

// officials are the staff, and those who have left with a certificate still bound: the admin can remove it.
func (h holderPages) officials(admin directory.Account) ([]directory.Account, error) {
	all, err := h.staff.Members(admin)
	if err != nil {
		return nil, err
	}
	held, err := h.keys.Holders()
	for _, holder := range held {
		if id := holder.Account; !slices.ContainsFunc(all, hasID(id)) {
			all = append(all, directory.Account{ID: id, Name: h.staff.NameOf(id)})
		}
	}
	return all, err
}

func hasID(id directory.AccountID) func(directory.Account) bool {
	return func(a directory.Account) bool { return a.ID == id }
}

func (h holderPages) list(c *site.Request, a directory.Account) error {
	all, err := h.officials(a)
	if err != nil {
		return err
	}
	status := h.keys.Status(c.R.Context())
	var members []member
	for _, one := range all {
		m, err := h.member(c, one, status)
		if err != nil {
			return err
		}
		members = append(members, m)
	}
	sealed := slices.ContainsFunc(status.Keys, func(k signing.KeyStatus) bool { return k.Holder == signer.Office })
	return c.Show(listPage(c.Lang, members, sealed))
}

func listPage(l i18n.Lang, all []member, officeHasKey bool) ui.TillPage {
	out := ui.TillPage{Heading: l.T("holder.title"), Text: l.T("holder.text")}
	if !officeHasKey {
		out.Warnings = []string{l.T("holder.no_office_key")}
	}
	list := ui.TillList{Title: l.T("holder.staff")}
	list.Heads = ui.Heads(l, "holder.name", "holder.certificate", "holder.place")
	for _, m := range all {
		place := placeWords(l, m.Holder.Place)
		if m.Holder.Place == signing.AtNode && m.AtNode {
			place = l.T("holder.at_node")
		} else if m.Holder.Place == signing.AtNode {
			place = l.T("holder.no_key")
		}
		list.Rows = append(list.Rows, []ui.Cell{
			{Text: m.Name, URL: "/" + string(l) + holdersPath + "/" + url.PathEscape(string(m.ID))},
			{Text: m.Certificate, Small: m.Problem, SmallLate: true}, {Text: place},
		})
	}
	out.Lists = []ui.TillList{list}
	return out
}

// atNode stands in the form for [signing.AtNode].
const atNode = "node"

func placeWords(l i18n.Lang, p signing.Place) string {
	return l.T("holder.place." + cmp.Or(string(p), atNode))
}

// The controls for files.
const (
	certificateControl = "file-certificate"
	pictureControl     = "file-picture"
)

func (h holderPages) edit(c *site.Request, a directory.Account) error {
	defer c.Drain()
	all, err := h.officials(a)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(all, hasID(directory.AccountID(c.R.PathValue("account"))))
	if i < 0 {
		return site.ErrNotFound
	}
	official := all[i]
	m, err := h.member(c, official, signing.Status{})
	if err != nil {
		return err
	}
	if c.R.Method != http.MethodPost {
		m.Holder.Title = h.keys.TitleOf(official.ID)
		return site.ShowTill(c, editPage(c.Lang, m, h.keys.Places(), typedOf(m.Holder)), nil)
	}
	typed, files, err := readFiles(c)
	if err != nil {
		return err
	}
	page := editPage(c.Lang, m, h.keys.Places(), typed)
	faults := ui.Overlong(c.Lang, page.Ask.Fields...)
	if len(faults) == 0 {
		faults, err = h.save(c, a, official, m.Holder, typed, files)
	}
	if err != nil {
		return err
	}
	if len(faults) > 0 {
		return site.ShowTill(c, page, faults)
	}

	if err := h.keys.SetTitle(c.R.Context(), a, official.ID, typed.Get("title")); err != nil {
		return err
	}
	return c.RedirectDone(holdersPath, "holder_saved")
}

func typedOf(h signing.Holder) url.Values {
	return url.Values{
		"place": {cmp.Or(string(h.Place), atNode)}, "subscriber": {h.Subscriber},
		"title": {h.Title},
	}
}

// maxFile bounds a certificate, a signed PDF or a picture, in bytes.
const maxFile = 8 << 20

// readFiles reads the form with its files. Of a file over the bound it keeps one byte too many.
func readFiles(c *site.Request) (typed url.Values, files map[string][]byte, err error) {
	typed, f, err := c.FirstFile()
	for files = map[string][]byte{}; err == nil && f != nil; {
		if f.Field == certificateControl || f.Field == pictureControl {
			files[f.Field], err = io.ReadAll(io.LimitReader(f, maxFile+1))
		}
		if err == nil {
			f, err = c.Parts.Next()
		}
	}
	return typed, files, err
}

// save binds what was typed. A certificate or picture that is not given again stays.
func (h holderPages) save(
	c *site.Request, admin, official directory.Account, old signing.Holder, typed url.Values, files map[string][]byte,
) ([]ui.Problem, error) {
	next := signing.Holder{Place: signing.Place(typed.Get("place")), Title: letterhead.Lines(typed.Get("title"))}
	file, field := files[certificateControl], certificateControl
	if next.Place.ByPhone() {
		next.Subscriber, field = strings.ReplaceAll(site.Typed(typed, "subscriber"), " ", ""), "subscriber"
		if next.Picture = files[pictureControl]; len(next.Picture) == 0 {
			next.Picture = old.Picture
		}
	} else if len(file) == 0 && old.Place == signing.OnPC {
		file = old.Certificates
	}
	switch {
	case next.Place == atNode:
		return nil, h.keys.Unbind(c.R.Context(), admin, official.ID)
	case !slices.Contains(h.keys.Places(), next.Place):
		return ui.FaultAt(c.Lang, "place", "holder.need_place"), nil
	case next.Place.ByPhone() && next.Subscriber == "":
		return ui.FaultAt(c.Lang, field, "holder.need_subscriber"), nil
	case len(file) > maxFile:
		return ui.FaultAt(c.Lang, certificateControl, "holder.too_large", c.Lang.Size(maxFile)), nil
	}
	err := h.keys.Bind(c.R.Context(), admin, official, next, file)
	why, refused := errors.AsType[signer.Refusal](err)
	if !refused {
		return nil, err
	}
	c.Log.Info("a certificate was not bound", "err", err)
	if why == signing.ErrPicture {
		field = pictureControl
	}
	return site.FaultIf(true, field, holderWords(c.Lang, why)), nil
}

func editPage(l i18n.Lang, m member, places []signing.Place, typed url.Values) ui.TillPage {
	field := func(name, key string, kind ui.FieldKind) ui.Field {
		return ui.Field{
			Name: name, Label: l.T(key), Hint: l.T(key + "_how"), Kind: kind, Value: typed.Get(name), Auto: "off",
		}
	}
	place := ui.Field{Name: "place", Label: l.T("holder.place"), Kind: ui.RadioField}
	for _, p := range append([]signing.Place{signing.AtNode}, places...) {
		ui.Offer(&place, cmp.Or(string(p), atNode), placeWords(l, p), typed.Get("place"))
	}
	title := TitleField(l, "title", typed.Get("title"))
	title.Optional = true
	fields := []ui.Field{place, title, field(certificateControl, "holder.file", ui.FileField)}
	if slices.ContainsFunc(places, signing.Place.ByPhone) {
		subscriber := field("subscriber", "holder.subscriber", ui.TextField)
		picture := field(pictureControl, "holder.picture", ui.FileField)
		subscriber.Max, subscriber.Width, picture.Optional = 64, "m", true
		fields = append(fields, subscriber, picture)
	}
	out := ui.TillPage{
		Heading: l.T("holder.of", m.Name), Back: "/" + string(l) + holdersPath,
		Ask: &ui.TillForm{Fields: fields, Button: l.T("holder.save")},
	}
	if m.Certificate != "" {
		out.Rows = ui.Rows(l, "holder.certificate", m.Certificate)
	}
	if m.Problem != "" {
		out.Warnings = []string{m.Problem}
	}
	return out
}
