package env

import (
	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/base/atom"
)

// Tariffs returns the rates and exemptions that hold on a date, with the office's own rates. Do not modify them.
func (r *Routes) Tariffs(on directory.Date) tariff.Book {
	book := r.publishedTariffs(on)
	if own := atom.Load(&r.ownRates); own != nil {
		book.Own = *own
	}
	return book
}

// SetOwnRates replaces the office's own rates. Package payment stores them.
func (r *Routes) SetOwnRates(all []tariff.Rate) { atom.Store(&r.ownRates, &all) }

func (r *Routes) publishedTariffs(on directory.Date) tariff.Book {
	a, published := r.Catalogue.Annex(tariff.Annex, on)
	return parsed(&r.tariffs, a.Body, func() tariff.Book {
		body := a.Body
		if !published {
			body = tariff.Builtin()
		}
		book, err := tariff.Parse(body)
		if err != nil {
			r.Log.Error("the published tariffs cannot be read: fees are proposed as the procedures have them", "err", err)
		}
		return book
	})
}
