package oidc

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/sorting"
)

// Claims are the names under which a service gives what is needed beside the identity number. Without a name, one
// that has no default is not read.
type Claims struct {
	Name   string `cbor:"1,keyasint,omitempty" json:"name,omitempty"`  // default "name"
	Level  string `cbor:"2,keyasint,omitempty" json:"level,omitempty"` // default "acr"
	TechID string `cbor:"3,keyasint,omitempty" json:"techid,omitempty"`
	// Kind is 1 for a citizen and 2 for an enterprise, as text or number. Any other account is refused.
	Kind    string `cbor:"4,keyasint,omitempty" json:"kind,omitempty"`
	OldCard string `cbor:"5,keyasint,omitempty" json:"old_card,omitempty"` // only explains a missing number

	TaxCode        string `cbor:"6,keyasint,omitempty" json:"tax_code,omitempty"`
	EnterpriseCode string `cbor:"7,keyasint,omitempty" json:"enterprise_code,omitempty"` // where TaxCode is empty
	EnterpriseName string `cbor:"8,keyasint,omitempty" json:"enterprise_name,omitempty"`
}

func (c Claims) validate() error {
	if c.Kind == "" && c.TaxCode+c.EnterpriseCode+c.EnterpriseName != "" {
		return errors.New(`the claims of enterprises need the claim "kind", which tells an enterprise from a citizen`)
	}
	return nil
}

// The values of the claim [Claims.Kind].
const (
	citizen    = "1"
	enterprise = "2"
)

// FormatError says how a service's answer differs from the settings. It names claims, and quotes nothing personal.
type FormatError struct{ how string }

func (e *FormatError) Error() string { return e.how }

// given are the claims that a service has given.
type given map[string]any

// text takes no number: as a JSON number, an identity has lost its leading zero.
func (g given) text(name string) string {
	if name == "" {
		return ""
	}
	v, _ := g[name].(string)
	return input.Line(v)
}

// codes reads a text, a number, or a list of them.
func (g given) codes(name string) (out []string) {
	list, ok := g[name].([]any)
	if !ok {
		list = []any{g[name]}
	}
	for _, v := range list {
		switch v := v.(type) {
		case string:
			out = append(out, input.Line(v))
		case float64:
			out = append(out, strconv.FormatFloat(v, 'f', -1, 64))
		}
	}
	return out
}

func (g given) lacks(format string, a ...any) error {
	names := strings.Join(sorting.Keys(g), ", ")
	return &FormatError{fmt.Sprintf(format, a...) + fmt.Sprintf("; the service gave %.400s", names)}
}

func (s Service) numberClaim() string { return cmp.Or(s.Claim, NumberClaim) }
func (s Service) nameClaim() string   { return cmp.Or(s.Claims.Name, "name") }
func (s Service) levelClaim() string  { return cmp.Or(s.Claims.Level, "acr") }

// complete tells whether the user info can add nothing that the settings name.
func (s Service) complete(g given) bool {
	names := []string{s.numberClaim(), s.nameClaim(), s.Claims.Level, s.Claims.TechID, s.Claims.Kind}
	missing := func(name string) bool { return name != "" && g[name] == nil }
	return !slices.ContainsFunc(names, missing) && !slices.Contains(g.codes(s.Claims.Kind), enterprise)
}

// person reads who has signed in.
func (s Service) person(g given) (p Person, err error) {
	if err := s.checkLevel(g); err != nil {
		return p, err
	}
	nameClaim := s.nameClaim()
	switch kind := strings.Join(g.codes(s.Claims.Kind), ","); {
	case s.Claims.Kind == "", kind == citizen:
		p.Identity, err = s.personalNumber(g)
		p.Chip = slices.Contains(g.codes("amr"), "sc")
	case kind == enterprise && s.Claims.EnterpriseName != "":
		nameClaim = s.Claims.EnterpriseName
		p.Identity, err = s.taxCode(g)
	case kind == "":
		err = g.lacks("the claim %q is missing", s.Claims.Kind)
	default:
		err = ErrKind
	}
	if err != nil {
		return Person{}, err
	}
	p.Name, p.TechID = strings.Join(strings.Fields(g.text(nameClaim)), " "), g.text(s.Claims.TechID)
	if p.Name == "" || len(p.Name) > directory.MaxAccountName {
		return Person{}, g.lacks("the claim %q is missing or too long", nameClaim)
	}
	return p, nil
}

func (s Service) checkLevel(g given) error {
	levels := g.codes(s.levelClaim())
	switch {
	case slices.ContainsFunc(levels, func(l string) bool { return slices.Contains(s.Levels, l) }):
		return nil
	case len(levels) == 0 && s.Claims.Level != "":
		return g.lacks("the claim %q is missing", s.Claims.Level)
	}
	return fmt.Errorf("%w: %s is %.40q", ErrLevel, s.levelClaim(), strings.Join(levels, ","))
}

// personalNumber takes a tax code only from a service that does not say what kind an account is.
func (s Service) personalNumber(g given) (string, error) {
	number := directory.NormalIdentity(g.text(s.numberClaim()))
	switch {
	case number == "" && g.text(s.Claims.OldCard) != "":
		return "", ErrOldCard
	case !directory.ValidIdentity(number), s.Claims.Kind != "" && directory.KindOf(number) != directory.Citizen:
		return "", g.lacks("the claim %q holds no identity number", s.numberClaim())
	}
	return number, nil
}

// taxCode never returns a personal number, such as a representative's or a household business's: the enterprise
// would enter that person's account.
func (s Service) taxCode(g given) (string, error) {
	code := directory.NormalIdentity(cmp.Or(g.text(s.Claims.TaxCode), g.text(s.Claims.EnterpriseCode)))
	if !directory.ValidIdentity(code) || directory.KindOf(code) != directory.Business {
		return "", ErrKind
	}
	return code, nil
}
