package oidc

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"golang.org/x/oauth2"

	"motcua/directory"
	"motcua/directory/client"
)

// Annex names the services whose tokens the directory believes. It leaves out each office's client and secret.
func Annex(services ...Service) directory.Annex {
	public := []Service{}
	for _, s := range services {
		s.Client, s.Secret = "", ""
		public = append(public, s)
	}
	body, _ := json.Marshal(public) // strings always encode
	return directory.Annex{Name: directory.IdentityAnnex, Body: body}
}

// name tells a service from the others of an annex.
func (s Service) name() string { return s.Issuer + " " + s.Endpoints.Token }

// NamedIn tells whether the body of an annex names the service.
func (s Service) NamedIn(services []byte) bool {
	_, err := serviceNamed(services, s.name())
	return err == nil
}

func serviceNamed(services []byte, name string) (Service, error) {
	var all []Service
	if err := json.Unmarshal(services, &all); err != nil {
		return Service{}, fmt.Errorf("read the province's national identity: %w", err)
	}

	i := slices.IndexFunc(all, func(s Service) bool { return s.name() == name })
	if i < 0 {
		return Service{}, errors.New("the province has not named this service: see motcua settings set --identity")
	}
	return all[i], nil
}

// CheckToken returns whom a token names that an office has passed on. It is for directory servers. Where the
// service's keys are not known, the office could have written the ID token, so only the service's user info counts.
func CheckToken(
	ctx context.Context, services []byte, t client.Token, now func() time.Time,
) (identity, name string, err error) {
	s, err := serviceNamed(services, t.Service)
	if err != nil {
		return "", "", err
	}

	ctx, cancel := exchange(ctx)
	defer cancel()
	p, err := s.provider(ctx)
	if err != nil {
		return "", "", err
	}

	var claims given
	if s.checksSignatures() {
		claims, err = s.claims(ctx, p, t, now)
	} else {
		claims, err = s.userInfo(ctx, p, &oauth2.Token{AccessToken: t.Access})
	}
	if err != nil {
		return "", "", err
	}

	person, err := s.person(claims)
	return person.Identity, person.Name, err
}
