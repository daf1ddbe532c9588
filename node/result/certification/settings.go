package certification

import (
	"context"
	"slices"
	"unicode/utf8"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/dossier/certentry"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// Settings are the office's choices. Keys are append only, here and in the parts.
type Settings struct {
	Signers     []Signer     `cbor:"1,keyasint,omitempty"`
	Translators []Translator `cbor:"2,keyasint,omitempty"`
	Layouts     Layouts      `cbor:"3,keyasint,omitzero"`
}

// Signer is what the head has entered of a member of staff.
type Signer struct {
	Account directory.AccountID `cbor:"1,keyasint"`
	Title   string              `cbor:"2,keyasint,omitempty"` // documents print [Books.TitleOf]
	// Books are those for which the person is authorised without being a signatory (Decree 280/2025), and Basis is the
	// decision that says so.
	Books []certentry.Book `cbor:"3,keyasint,omitempty"`
	Basis string           `cbor:"4,keyasint,omitempty"`
}

// Translator is one of the office's approved translators (cộng tác viên dịch thuật).
type Translator struct {
	Name      string   `cbor:"1,keyasint"`
	Identity  string   `cbor:"2,keyasint"`
	Languages []string `cbor:"3,keyasint"` // beside Vietnamese
	Basis     string   `cbor:"4,keyasint"` // the decision that approved the list
}

// MaxTranslators bounds the office's list.
const MaxTranslators = 200

const settings = store.Book[Settings]("certify/settings")

// Signer is what is entered of an account, zero for nothing.
func (s Settings) Signer(id directory.AccountID) Signer {
	if i := slices.IndexFunc(s.Signers, func(x Signer) bool { return x.Account == id }); i >= 0 {
		return s.Signers[i]
	}
	return Signer{}
}

// Translator finds a translator of the list by the identity number.
func (s Settings) Translator(identity string) (Translator, bool) {
	if i := slices.IndexFunc(s.Translators, func(x Translator) bool { return x.Identity == identity }); i >= 0 {
		return s.Translators[i], true
	}
	return Translator{}, false
}

// Knows tells whether a translator is approved for a language.
func (t Translator) Knows(language string) bool {
	is := func(other string) bool { return languageKey(other) == languageKey(language) }
	return is("Việt") || slices.ContainsFunc(t.Languages, is)
}

// languageKey is the same for "Tiếng Anh" and "anh".
func languageKey(name string) string { return normalize.Fold(certentry.LanguageName(name)) }

// Settings reads the settings.
func (b *Books) Settings() (s Settings, err error) {
	return lifecycle.Get(b.Store, settings, "")
}

// TitleInSettings returns the title that the settings have of a person. It counts where no other is known.
func (b *Books) TitleInSettings(id directory.AccountID) string {
	s, _ := b.Settings() // without them, the signer is asked for a title
	return s.Signer(id).Title
}

// Colleagues lists who works on dossiers in this office.
func (b *Books) Colleagues() ([]directory.Account, error) {
	return b.Staff.Colleagues(directory.Account{})
}

func (b *Books) changeSettings(ctx context.Context, actor directory.Account, change func(*Settings) error) error {
	if !b.Rights.Leads(actor) {
		return ErrDenied
	}
	return b.update(ctx, func(t *store.Tx) error {
		s, _, err := settings.Get(t, "")
		if err == nil {
			err = change(&s)
		}
		if err != nil {
			return err
		}
		return settings.Put(t, "", s)
	})
}

func tooLong(lines ...string) bool {
	return slices.ContainsFunc(lines, func(s string) bool { return utf8.RuneCountInString(s) > certentry.MaxLine })
}

// SetSigner enters the title of a member of staff, and the books for which that person is authorised. It is for those
// who lead the office.
func (b *Books) SetSigner(ctx context.Context, actor directory.Account, in Signer) error {
	staff, err := b.Colleagues()
	if err != nil {
		return err
	}

	err = b.changeSettings(ctx, actor, func(s *Settings) error {
		switch {
		case !slices.ContainsFunc(staff, func(a directory.Account) bool { return a.ID == in.Account }):
			return refusal(RuleSigner, "certify.no_signer")
		case tooLong(in.Title, in.Basis):
			return refusal(RuleEntry, "certify.fault.long")
		case len(in.Books) > 0 && (in.Basis == "" || in.Title == ""):
			return refusal(RuleSigner, "certify.need_basis")
		}
		s.Signers = append(slices.DeleteFunc(s.Signers, func(x Signer) bool { return x.Account == in.Account }), in)
		return nil
	})
	if err != nil {
		return err
	}

	return b.Issuer.Keys.SetTitle(ctx, actor, in.Account, in.Title)
}

// SetTranslator adds a translator to the list, in the place of one with the same identity number.
func (b *Books) SetTranslator(ctx context.Context, actor directory.Account, in Translator) error {
	return b.changeSettings(ctx, actor, func(s *Settings) error {
		s.Translators = withoutTranslator(s.Translators, in.Identity)
		switch {
		case in.Name == "" || in.Identity == "" || len(in.Languages) == 0 || in.Basis == "":
			return refusal(RuleEntry, "certify.need_translator")
		case tooLong(append(in.Languages, in.Name, in.Basis)...):
			return refusal(RuleEntry, "certify.fault.long")
		case len(s.Translators) >= MaxTranslators:
			return refusal(RuleEntry, "certify.too_many", MaxTranslators)
		}
		s.Translators = append(s.Translators, in)
		normalize.SortPeople(s.Translators, func(t Translator) string { return t.Name })
		return nil
	})
}

// RemoveTranslator takes a translator off the list. Entries keep the name.
func (b *Books) RemoveTranslator(ctx context.Context, actor directory.Account, identity string) error {
	return b.changeSettings(ctx, actor, func(s *Settings) error {
		s.Translators = withoutTranslator(s.Translators, identity)
		return nil
	})
}

func withoutTranslator(all []Translator, identity string) []Translator {
	return slices.DeleteFunc(all, func(x Translator) bool { return x.Identity == identity })
}

// checkTranslator refuses a translator who is not on the list, or not for these languages.
func (b *Books) checkTranslator(e certentry.Entry) error {
	if e.Kind != certentry.Translation {
		return nil
	}
	s, err := b.Settings()
	named := e.Translation.Translator
	t, listed := s.Translator(named.Identity)
	switch {
	case err != nil:
		return err
	case !listed || t.Name != named.Name:
		return refusal(RuleEntry, "certify.not_listed")
	case !t.Knows(e.Translation.From) || !t.Knows(e.Translation.To):
		return refusal(RuleEntry, "certify.other_language", t.Name)
	}
	return nil
}
