package national

import (
	"context"
	"errors"
	"net/url"
	"slices"
	"strings"

	"motcua/directory/input"
)

// Find returns what the nation has under a code, false for nothing. A front refuses it.
func (c *Client) Find(ctx context.Context, code string) (Held, bool, error) {
	var all []Held
	a, err := c.call(ctx, c.settings.Integration, "TraCuuHoSo", object{"mahoso": code})
	if err != nil || a.missing() {
		return Held{}, false, err
	}
	if err := a.read("TraCuuHoSo", &all); err != nil {
		return Held{}, false, err
	}
	if i := slices.IndexFunc(all, func(h Held) bool { return h.Code == code || h.Code == "" }); i >= 0 {
		all[i].Procedure = c.settings.ownCode(all[i].Procedure)
		return all[i], true, nil
	}
	return Held{}, false, nil
}

// Put sends a dossier. One that exists after all ("đã tồn tại") is sent again as an update.
func (c *Client) Put(ctx context.Context, d Dossier, exists bool) error {
	if !exists {
		_, err := c.Upsert(ctx, d)
		return err
	}
	a, err := c.sendDossier(ctx, d, "True", c.settings.Front.Update)
	if err != nil {
		return err
	}
	return a.changed("DongBoHoSoMC")
}

// Upsert inserts a dossier, or updates it if the nation says that it exists, under whatever code.
func (c *Client) Upsert(ctx context.Context, d Dossier) (inserted bool, _ error) {
	switch a, err := c.sendDossier(ctx, d, "False", c.settings.Front.Insert); {
	case err != nil:
		return false, err
	case a.exists():
		return false, c.Put(ctx, d, true)
	default:
		return a.done(), a.changed("DongBoHoSoMC")
	}
}

func (c *Client) sendDossier(ctx context.Context, d Dossier, updating, frontPath string) (answer, error) {
	d.Procedure = c.settings.nationalCode(d.Procedure)
	return c.change(ctx, frontPath, "DongBoHoSoMC", object{"isUpdating": updating, "data": []sentDossier{sent(d)}})
}

// change makes a call that changes something. A front gets only its data.
func (c *Client) change(ctx context.Context, frontPath, service string, in object) (answer, error) {
	if !c.settings.ByFront() {
		return c.call(ctx, c.settings.Integration, service, in)
	}
	a, err := c.send(ctx, frontPath, in["data"])
	if err == nil && a.zero() && a.Message == "" {
		return a, &Refusal{service, "the answer does not say that it has succeeded"}
	}
	return a, err
}

// AddSteps sends at most [MaxSteps] steps of a dossier that the nation has.
func (c *Client) AddSteps(ctx context.Context, steps []Step) error {
	a, err := c.change(ctx, c.settings.Front.Steps, "CapNhatTienDoHoSoMC", object{"data": sentSteps(steps)})
	if err != nil {
		return err
	}
	return a.changed("CapNhatTienDoHoSoMC")
}

// PutStatus tells what has become of a filing that the nation has pushed.
func (c *Client) PutStatus(ctx context.Context, s Status) error {
	in := object{"type": "2", "data": s.sent(c.settings.ByFront())}
	a, err := c.change(ctx, c.settings.Front.Status, "DongBoTrangThaiHoSo", in)
	if err != nil {
		return err
	}
	return a.changed("DongBoTrangThaiHoSo")
}

// Ping makes a harmless call. Its error tells whether the nation answers.
func (c *Client) Ping(ctx context.Context) error {
	if !c.settings.ByFront() {
		_, _, err := c.Find(ctx, c.unusedCode())
		return err
	}
	if c.settings.Front.Procedure == None {
		_, _, err := c.exchange(ctx, c.address("/"), nil)
		return err
	}
	_, err := c.Procedure(ctx, birthRegistration)
	return err
}

// birthRegistration is a procedure that every province has.
const birthRegistration = "1.001193"

func (c *Client) unusedCode() string { return c.settings.Unit + "-000000-0000" }

// ErrNoCatalogue is the error of asking a front for a catalogue that it lacks.
var ErrNoCatalogue = errors.New("the front has no catalogue")

// askCatalogue asks either road for a part of the catalogue.
func (c *Client) askCatalogue(ctx context.Context, frontPath, path, service string, in object) ([]Procedure, error) {
	var a answer
	var err error
	switch {
	case frontPath == None:
		err = ErrNoCatalogue
	case c.settings.ByFront():
		a, err = c.send(ctx, frontPath, nil)
	default:
		a, err = c.call(ctx, path, service, in)
	}
	if err != nil {
		return nil, err
	}
	var all []Procedure
	err = a.read(service, &all)
	for i := range all {
		all[i].Code = c.settings.ownCode(all[i].Code)
	}
	return all, err
}

// Procedures lists the procedures of the province.
func (c *Client) Procedures(ctx context.Context) (all []Procedure, err error) {
	return c.askCatalogue(ctx, c.settings.Front.Catalogue, c.settings.Share, "LayDanhSachTTHC", object{})
}

// Procedure returns the whole entry of a procedure.
func (c *Client) Procedure(ctx context.Context, code string) (Procedure, error) {
	theirs := c.settings.nationalCode(code)
	frontPath := strings.ReplaceAll(c.settings.Front.Procedure, "{code}", url.QueryEscape(theirs))
	all, err := c.askCatalogue(ctx, frontPath, c.settings.Integration, "LayThuTuc", object{"maTTHC": theirs})
	if err != nil {
		return Procedure{}, err
	}
	if len(all) == 0 {
		return Procedure{}, &Refusal{"LayThuTuc", "no procedure " + code}
	}
	return all[0], nil
}

func (s Settings) ownCode(procedure string) string { return strings.TrimSuffix(procedure, s.Suffix) }

func (s Settings) nationalCode(procedure string) string {
	if procedure == "" {
		return ""
	}
	return s.ownCode(procedure) + s.Suffix
}

// TechID returns the id of the Portal's account that has a tax code or a personal number, "" if none has.
func (c *Client) TechID(ctx context.Context, number string) (string, error) {
	var all []struct {
		ID string `json:"TECHNICALID"`
	}
	err := c.ask(ctx, c.settings.Share, "TraCuuTechID", object{"provider": "wso2is", "mstorcmnd": number}, &all)
	if err != nil || len(all) == 0 {
		return "", err
	}
	return input.Short(all[0].ID), nil
}
